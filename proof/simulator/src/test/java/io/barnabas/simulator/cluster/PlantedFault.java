package io.barnabas.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.simulator.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Loads the broker anew, with methods that do something wrong. So the broker's own code has no
 * switch for faults.
 */
class PlantedFault extends ClassLoader {
  private final List<Change> changes;

  /** What becomes of all methods whose names match. */
  record Change(String className, String methodName, CodeTransform transform) {
    /**
     * @param change works on the result, which is on top of the stack
     */
    static Change atReturn(String className, String methodName, Consumer<CodeBuilder> change) {
      return new Change(
          className,
          methodName,
          (code, element) -> {
            if (element instanceof ReturnInstruction) {
              change.accept(code);
            }
            code.with(element);
          });
    }

    /** Puts other code in the place of the calls to a method; their arguments are on the stack. */
    static Change insteadOfCall(
        String className, String methodName, String called, Consumer<CodeBuilder> change) {
      return new Change(
          className,
          methodName,
          (code, element) -> {
            if (element instanceof InvokeInstruction call && call.name().equalsString(called)) {
              change.accept(code);
            } else {
              code.with(element);
            }
          });
    }

    static Change atStart(String className, String methodName, Consumer<CodeBuilder> change) {
      return new Change(
          className,
          methodName,
          new CodeTransform() {
            @Override
            public void atStart(CodeBuilder code) {
              change.accept(code);
            }

            @Override
            public void accept(CodeBuilder code, CodeElement element) {
              code.with(element);
            }
          });
    }

    byte[] applyTo(byte[] sound) {
      ClassModel model = ClassFile.of().parse(sound);
      Predicate<MethodModel> isMeant =
          method -> method.methodName().stringValue().matches(methodName);
      assertThat(model.methods()).as("the method %s", methodName).anyMatch(isMeant);
      return ClassFile.of()
          .transformClass(model, ClassTransform.transformingMethodBodies(isMeant, transform));
    }
  }

  /** One method returns something wrong, see {@link Change#atReturn}. */
  PlantedFault(String className, String methodName, Consumer<CodeBuilder> change) {
    this(Change.atReturn(className, methodName, change));
  }

  PlantedFault(Change... changes) {
    super(PlantedFault.class.getClassLoader());
    this.changes = List.of(changes);
  }

  /** The simulation of a cluster of such brokers. */
  Simulation simulation() throws ReflectiveOperationException {
    return simulation(ClusterSimulation.class);
  }

  Simulation simulation(Class<? extends Simulation> type) throws ReflectiveOperationException {
    for (Change change : changes) {
      loadClass(change.className()); // a change that no longer fits must not pass for a finding
    }
    return loadClass(type.getName()).asSubclass(Simulation.class).getConstructor().newInstance();
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (isShared(name)) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    return loaded == null ? findClass(name) : loaded;
  }

  /** What lies below the changed classes is compiled already, and stays. */
  boolean isShared(String name) {
    return !name.startsWith("io.barnabas.")
        || name.matches(
            "io.barnabas.(environment|simulated|protocol|record|simulator.(Simulation|Violation))\\b.*")
        || (isBelowReplication(name)
            && changes.stream().noneMatch(change -> isBelowReplication(change.className())));
  }

  private static boolean isBelowReplication(String name) {
    return name.matches("io.barnabas.(log|config|metadata|quorum)\\b.*");
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = change(name, in.readAllBytes());
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  byte[] change(String name, byte[] sound) {
    byte[] bytes = sound;
    for (Change change : changes) {
      bytes = name.equals(change.className()) ? change.applyTo(bytes) : bytes;
    }
    return bytes;
  }
}
