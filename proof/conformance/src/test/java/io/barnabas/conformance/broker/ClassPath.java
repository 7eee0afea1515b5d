package io.barnabas.conformance.broker;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The class path that the build has written for processes started by the tests. */
public final class ClassPath {
  private static final Path FILE = Path.of("target", "broker.class-path");

  private static final List<String> FEATURES =
      List.of(
          "broker/assembly",
          "broker/backup",
          "broker/mirror",
          "broker/schedule",
          "core/remote-log",
          "core/mirror-source");

  private ClassPath() {}

  /** Of the broker, less the assembly and the modules that only it brings. */
  static String withoutFeatures() {
    List<String> entries = new ArrayList<>(List.of(ofBroker().split(File.pathSeparator, -1)));
    for (String module : FEATURES) {
      if (!entries.removeIf(it -> it.contains(module + "/target/"))) {
        throw new IllegalStateException(module + " is not in " + FILE);
      }
    }
    return String.join(File.pathSeparator, entries);
  }

  /** Of the broker and the tools, without the test libraries. */
  public static String ofBroker() {
    try {
      return Files.readString(FILE).strip();
    } catch (IOException e) {
      throw new UncheckedIOException("The build has not written " + FILE, e);
    }
  }
}
