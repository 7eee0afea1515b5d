package io.barnabas.simulator.cluster;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.MTD_void;

import io.barnabas.environment.Defects;
import io.barnabas.simulator.cluster.PlantedFault.Change;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reloads the broker's classes with a call to {@link Traps} in each lambda and each target of a
 * method reference.
 */
final class TrappedBroker extends PlantedFault {
  private static final ClassDesc TRAPS = ClassDesc.of(Traps.class.getName());
  private static final String WORLD = "io.barnabas.simulated.SimulatedWorld";
  private static final String SHARD = "io.barnabas.simulated.SimulatedShard";
  private static final ClassDesc DEFECTS = ClassDesc.of(Defects.class.getName());
  private static final MethodTypeDesc GUARD =
      MethodTypeDesc.of(CD_void, ClassDesc.of("java.lang.Runnable"));
  private static final String SERVER =
      "io.barnabas.(log|replication|remotelog|mirrorsource|config|metadata|coordinator|quorum|broker|backup|mirror|schedule)\\..*";

  @Override
  boolean isShared(String name) {
    return !name.startsWith("io.barnabas.")
        || name.equals(Traps.class.getName())
        || name.matches(
            "io.barnabas.(environment|protocol|record|simulator.(Simulation|Violation))\\b.*");
  }

  @Override
  byte[] change(String name, byte[] sound) {
    if (name.equals(WORLD)) {
      return Change.atStart(name, "step", code -> code.invokestatic(TRAPS, "step", MTD_void))
          .applyTo(sound);
    }
    if (name.equals(SHARD)) {
      // Catch exceptions as a real shard does, so that the run continues to further traps.
      return Change.insteadOfCall(
              name, "run", "run", code -> code.invokestatic(DEFECTS, "guard", GUARD))
          .applyTo(sound);
    }
    if (!name.matches(SERVER)) {
      return sound;
    }
    ClassModel type = ClassFile.of().parse(sound);
    Set<String> callbacks = callbacksOf(type);
    return ClassFile.of()
        .transformClass(
            type,
            (builder, element) -> {
              if (element instanceof MethodModel method
                  && method.code().isPresent()
                  && callbacks.contains(method.methodName() + "" + method.methodType())) {
                builder.transformMethod(
                    method,
                    MethodTransform.transformingCode(
                        Change.atStart(name, "", trap(name, method)).transform()));
              } else {
                builder.with(element);
              }
            });
  }

  private static Set<String> callbacksOf(ClassModel type) {
    Set<String> callbacks = new HashSet<>();
    for (var entry : type.constantPool()) {
      if (entry instanceof MethodHandleEntry handle
          && handle.reference().owner().equals(type.thisClass())) {
        callbacks.add(handle.reference().name() + "" + handle.reference().type());
      }
    }
    return callbacks;
  }

  private static Consumer<CodeBuilder> trap(String type, MethodModel method) {
    var lines = method.code().orElseThrow().findAttribute(Attributes.lineNumberTable());
    int line = lines.map(it -> it.lineNumbers().getFirst().lineNumber()).orElse(0);
    String site = "%s.%s:%d".formatted(type, method.methodName(), line);
    return code ->
        code.ldc(site).invokestatic(TRAPS, "enter", MethodTypeDesc.of(CD_void, CD_String));
  }
}
