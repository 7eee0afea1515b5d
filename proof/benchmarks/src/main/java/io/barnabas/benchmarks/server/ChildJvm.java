package io.barnabas.benchmarks.server;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs a class of the benchmarks in a JVM of its own. */
public final class ChildJvm {
  private ChildJvm() {}

  public static List<String> command(Class<?> main, String... arguments) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classPath = System.getProperty("java.class.path");
    return Stream.concat(
            Stream.of(
                java, "-Xms1G", "-Xmx2G", "-XX:+UseSerialGC", "-cp", classPath, main.getName()),
            Stream.of(arguments))
        .toList();
  }
}
