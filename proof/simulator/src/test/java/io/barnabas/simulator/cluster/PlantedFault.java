package io.barnabas.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.simulator.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ReturnInstruction;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Loads the broker anew, with one method that returns something wrong. So the broker's own code has
 * no switch for faults.
 */
final class PlantedFault extends ClassLoader {
  private final String className;
  private final String methodName;
  private final Consumer<CodeBuilder> change;

  /**
   * @param change works on the result, which is on top of the stack
   */
  PlantedFault(String className, String methodName, Consumer<CodeBuilder> change) {
    super(PlantedFault.class.getClassLoader());
    this.className = className;
    this.methodName = methodName;
    this.change = change;
  }

  /** The simulation of a cluster of such brokers. */
  Simulation simulation() throws ReflectiveOperationException {
    return loadClass(ClusterSimulation.class.getName())
        .asSubclass(Simulation.class)
        .getConstructor()
        .newInstance();
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (isShared(name)) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    return loaded == null ? findClass(name) : loaded;
  }

  /** What lies below replication is compiled already, and stays. */
  private static boolean isShared(String name) {
    return !name.startsWith("io.barnabas.")
        || name.matches(
            "io.barnabas.(environment|protocol|record|log|metadata|quorum|simulator.(Simulation|Violation))\\b.*");
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = name.equals(className) ? changed(in.readAllBytes()) : in.readAllBytes();
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private byte[] changed(byte[] sound) {
    ClassModel model = ClassFile.of().parse(sound);
    Predicate<MethodModel> isMeant = method -> method.methodName().equalsString(methodName);
    assertThat(model.methods()).as("the method %s", methodName).anyMatch(isMeant);
    CodeTransform fault =
        (code, element) -> {
          if (element instanceof ReturnInstruction) {
            change.accept(code);
          }
          code.with(element);
        };
    return ClassFile.of()
        .transformClass(model, ClassTransform.transformingMethodBodies(isMeant, fault));
  }
}
