package io.barnabas.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Loads the broker from the jars inside the kit's own. It shares only the JDK and SLF4J with the
 * application, so their versions of Netty and kafka-clients never meet.
 */
final class ServerClasses extends URLClassLoader {
  static final String ENTRY = "io.barnabas.broker.EmbeddedNode";

  private static final ClassLoader APPLICATION = ServerClasses.class.getClassLoader();

  /** One for the JVM: later starts find the classes loaded and compiled. */
  private static @Nullable ClassLoader shared;

  static {
    registerAsParallelCapable();
  }

  private final boolean sharesLogging = applicationHas("org.slf4j.spi.SLF4JServiceProvider");

  private ServerClasses(URL[] jars) {
    super("barnabas", jars, getPlatformClassLoader());
  }

  /** A broker that the application has on its class path is used as it is. */
  static synchronized ClassLoader loader() {
    if (shared == null) {
      shared = applicationHas(ENTRY) ? APPLICATION : new ServerClasses(unpack());
    }
    return shared;
  }

  private static boolean applicationHas(String className) {
    return APPLICATION.getResource(className.replace('.', '/') + ".class") != null;
  }

  private static URL[] unpack() {
    Path folder = TempFolders.create();
    folder.toFile().deleteOnExit();
    List<URL> jars = new ArrayList<>();
    try (InputStream index = open("server/class-path")) {
      for (String name : new String(index.readAllBytes(), UTF_8).strip().split(":", -1)) {
        Path jar = folder.resolve(Path.of(name).getFileName());
        jar.toFile().deleteOnExit();
        try (InputStream packed = open(name)) {
          Files.copy(packed, jar);
        }
        jars.add(jar.toUri().toURL());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the broker can't be unpacked to " + folder, e);
    }
    return jars.toArray(URL[]::new);
  }

  private static InputStream open(String name) {
    return Objects.requireNonNull(
        ServerClasses.class.getResourceAsStream(name), "barnabas-test lacks " + name);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    return sharesLogging && name.startsWith("org.slf4j.")
        ? APPLICATION.loadClass(name)
        : super.loadClass(name, resolve);
  }
}
