package io.barnabas.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Loads the broker from jars nested in the test kit's jar. The broker shares only the JDK and SLF4J
 * with the application, so their versions of Netty and kafka-clients never conflict.
 */
final class ServerClasses extends URLClassLoader {
  static final String ENTRY = "io.barnabas.server.EmbeddedServer";

  private static final ClassLoader APPLICATION = ServerClasses.class.getClassLoader();

  /** Shared across the JVM, so that later starts find the classes already loaded and compiled. */
  private static @Nullable ClassLoader shared;

  private static @Nullable List<Path> unpacked;

  static {
    registerAsParallelCapable();
  }

  private final boolean sharesLogging = applicationHas("org.slf4j.spi.SLF4JServiceProvider");

  private ServerClasses(URL[] jars) {
    super("barnabas", jars, getPlatformClassLoader());
  }

  /** Returns the application's own class loader if the broker is already on its class path. */
  static synchronized ClassLoader loader() {
    if (shared == null) {
      shared = applicationHas(ENTRY) ? APPLICATION : new ServerClasses(urls());
    }
    return shared;
  }

  /** Returns the class path for a child process. */
  static String classPath() {
    return applicationHas(ENTRY)
        ? System.getProperty("java.class.path")
        : jars().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  private static URL[] urls() {
    List<URL> urls = new ArrayList<>();
    try {
      for (Path jar : jars()) {
        urls.add(jar.toUri().toURL());
      }
    } catch (MalformedURLException e) {
      throw new UncheckedIOException(e);
    }
    return urls.toArray(URL[]::new);
  }

  private static synchronized List<Path> jars() {
    if (unpacked == null) {
      unpacked = unpack();
    }
    return unpacked;
  }

  private static boolean applicationHas(String className) {
    return APPLICATION.getResource(className.replace('.', '/') + ".class") != null;
  }

  private static List<Path> unpack() {
    Path folder = TempFolders.create("jars");
    folder.toFile().deleteOnExit();
    List<Path> jars = new ArrayList<>();
    try (InputStream index = open("server/class-path")) {
      for (String name : new String(index.readAllBytes(), UTF_8).strip().split(":", -1)) {
        Path jar = folder.resolve(Path.of(name).getFileName());
        jar.toFile().deleteOnExit();
        try (InputStream packed = open(name)) {
          Files.copy(packed, jar);
        }
        jars.add(jar);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the broker can't be unpacked to " + folder, e);
    }
    return jars;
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
