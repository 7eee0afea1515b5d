package io.barnabas.conformance.release;

import io.barnabas.http.Router;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.ProtectionDomain;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * A Java agent that appends a {@link Router}'s routes to a file whenever the router is consulted.
 * One request thus reveals all routes of a port, without a test hook in the product.
 */
public final class RouteAgent implements ClassFileTransformer, CodeTransform {
  private static final String FILE_PROPERTY = "route.agent.file";
  private static final String ROUTER = "io/barnabas/http/Router";

  private RouteAgent() {}

  /** Packs the agent jar and returns the {@code -javaagent} option. */
  static String option(Path file) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", RouteAgent.class.getName());
    Path jar = file.resolveSibling("route-agent.jar");
    String name = RouteAgent.class.getName().replace('.', '/') + ".class";
    try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest);
        InputStream code = RouteAgent.class.getResourceAsStream("/" + name)) {
      out.putNextEntry(new JarEntry(name));
      code.transferTo(out);
    }
    return "-javaagent:" + jar + "=" + file;
  }

  public static void premain(String file, Instrumentation jvm) {
    System.setProperty(FILE_PROPERTY, file);
    jvm.addTransformer(new RouteAgent());
  }

  /**
   * The parameter is an Object, because otherwise the JVM's look-up of premain would load Router
   * before it can be instrumented.
   */
  public static synchronized void asked(Object router) throws IOException {
    Files.write(
        Path.of(System.getProperty(FILE_PROPERTY)),
        ((Router<?>) router).routes().stream().map(it -> it.method() + " " + it.pattern()).toList(),
        StandardOpenOption.APPEND);
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
    return ROUTER.equals(name)
        ? ClassFile.of()
            .transformClass(
                ClassFile.of().parse(bytes),
                ClassTransform.transformingMethodBodies(
                    method -> method.methodName().equalsString("find"), this))
        : null;
  }

  @Override
  public void atStart(CodeBuilder code) {
    code.aload(0)
        .invokestatic(
            ClassDesc.of(RouteAgent.class.getName()),
            "asked",
            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object));
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    code.with(element);
  }
}
