package io.barnabas.conformance.release;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Extracts the options of a Kafka release's tools by running them in this JVM. The option parsers
 * are patched to pass themselves to this loader and never return, so no tool prints or exits.
 */
final class KafkaPrograms extends URLClassLoader implements Consumer<Object> {
  private static final Map<String, String> PARSE_METHODS =
      Map.of(
          "joptsimple.OptionParser", "parse",
          "net.sourceforge.argparse4j.internal.ArgumentParserImpl", "parseArgs");

  private final List<Path> jars;
  private volatile CompletableFuture<Object> parser = new CompletableFuture<>();

  private KafkaPrograms(List<Path> jars) throws IOException {
    super(new URL[0], ClassLoader.getPlatformClassLoader());
    this.jars = jars;
    for (Path jar : jars) {
      addURL(jar.toUri().toURL());
    }
  }

  static KafkaPrograms of(String release) throws IOException {
    List<Path> jars = new ArrayList<>();
    for (String folder :
        List.of("programs/" + release, "programs/libraries", "servers/" + release)) {
      try (var files = Files.newDirectoryStream(Path.of("target", "kafka-" + folder))) {
        files.forEach(jars::add);
      }
    }
    return new KafkaPrograms(jars);
  }

  /**
   * Returns the main classes in Kafka's jars. They stand in for the bin scripts, which are not
   * published to Maven.
   */
  Set<String> mainClasses() throws IOException {
    Set<String> names = new TreeSet<>();
    for (Path jar : jars) {
      if (jar.getFileName().toString().matches("(kafka-tools|kafka-shell|kafka_|connect-r).*")) {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
          for (ZipEntry entry : zip.stream().toList()) {
            if (entry.getName().matches("[^$]*\\.class")) {
              ClassModel type = ClassFile.of().parse(zip.getInputStream(entry).readAllBytes());
              if (type.methods().stream().anyMatch(KafkaPrograms::isMain)) {
                names.add(type.thisClass().asInternalName().replace('/', '.'));
              }
            }
          }
        }
      }
    }
    return names;
  }

  private static boolean isMain(MethodModel method) {
    return method.methodName().equalsString("main") && method.flags().has(AccessFlag.STATIC);
  }

  /** Returns a tool's subcommands and options in the format of {@link ToolCatalog#options}. */
  Set<String> options(String script, String mainClass) throws ReflectiveOperationException {
    Method main = loadClass(mainClass).getMethod("main", String[].class);
    CompletableFuture<Object> awaited = new CompletableFuture<>();
    parser = awaited;
    Thread.startVirtualThread(
        () -> {
          Thread.currentThread().setContextClassLoader(this);
          try {
            main.invoke(null, (Object) new String[] {"--bootstrap-server", "--help"});
            awaited.completeExceptionally(new AssertionError(mainClass + " has no parser"));
          } catch (ReflectiveOperationException e) {
            awaited.completeExceptionally(e);
          }
        });
    Set<String> lines = new TreeSet<>();
    Object found = awaited.join();
    if (found.getClass().getName().startsWith("joptsimple")) {
      addJopt(script, found, lines);
    } else {
      addArgparse(script, found, lines);
    }
    return lines;
  }

  private static void addJopt(String command, Object parser, Set<String> lines)
      throws ReflectiveOperationException {
    lines.add(command);
    for (var option : ((Map<?, ?>) call(parser, "recognizedOptions")).entrySet()) {
      if (!(boolean) call(option.getValue(), "representsNonOptions")) {
        String name = command + " --" + option.getKey();
        if ((boolean) call(option.getValue(), "acceptsArguments")) {
          lines.add(name + "=");
        }
        if (!(boolean) call(option.getValue(), "requiresArgument")) {
          lines.add(name);
        }
      }
    }
  }

  private static void addArgparse(String command, Object parser, Set<String> lines)
      throws ReflectiveOperationException {
    lines.add(command);
    for (var option : ((Map<?, ?>) field(parser, "optargIndex_")).entrySet()) {
      boolean hasValue = (boolean) call(field(option.getValue(), "action_"), "consumeArgument");
      lines.add(command + " " + option.getKey() + (hasValue ? "=" : ""));
    }
    for (var inner : ((Map<?, ?>) field(field(parser, "subparsers_"), "parsers_")).entrySet()) {
      addArgparse(command + " " + inner.getKey(), field(inner.getValue(), "parser_"), lines);
    }
  }

  private static Object call(Object target, String name) throws ReflectiveOperationException {
    Method method = target.getClass().getMethod(name);
    method.setAccessible(true);
    return method.invoke(target);
  }

  private static Object field(Object target, String name) throws ReflectiveOperationException {
    Field field = target.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(target);
  }

  @Override
  public void accept(Object calledParser) {
    parser.complete(calledParser);
    while (true) {
      LockSupport.park();
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    String parse = PARSE_METHODS.get(name);
    if (parse == null) {
      return super.findClass(name);
    }
    try (InputStream original = getResourceAsStream(name.replace('.', '/') + ".class")) {
      ClassTransform handOver =
          ClassTransform.transformingMethods(
              method -> method.methodName().equalsString(parse),
              (method, element) -> {
                if (element instanceof CodeModel) {
                  method.withCode(KafkaPrograms::handOver);
                } else {
                  method.with(element);
                }
              });
      ClassFile files = ClassFile.of();
      byte[] changed = files.transformClass(files.parse(original.readAllBytes()), handOver);
      return defineClass(name, changed, 0, changed.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  /** Emits {@code ((Consumer) getClass().getClassLoader()).accept(this)}. */
  private static void handOver(CodeBuilder code) {
    ClassDesc type = ClassDesc.of(Class.class.getName());
    ClassDesc loader = ClassDesc.of(ClassLoader.class.getName());
    ClassDesc consumer = ClassDesc.of(Consumer.class.getName());
    code.aload(0)
        .invokevirtual(CD_Object, "getClass", MethodTypeDesc.of(type))
        .invokevirtual(type, "getClassLoader", MethodTypeDesc.of(loader))
        .checkcast(consumer)
        .aload(0)
        .invokeinterface(consumer, "accept", MethodTypeDesc.of(CD_void, CD_Object))
        .aconst_null()
        .athrow();
  }
}
