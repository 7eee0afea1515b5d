package io.barnabas.conformance.broker;

import java.nio.file.Path;
import java.util.List;

/**
 * Lets the processes of one make share their loaded classes: the first that ends in order leaves
 * them in a file. A start takes half the processor time then, and the tests make over a hundred.
 */
final class SharedClasses {
  private SharedClasses() {}

  /**
   * The JVM's options.
   *
   * @param make a name for the class path; a file that fits no more is made anew
   */
  static List<String> of(String make) {
    // Under build/try the class path has folders, of which the JVM shares nothing.
    if (ClassPath.ofBroker().contains("target/classes")) {
      return List.of();
    }
    Path file = Path.of("target", make + ".jsa").toAbsolutePath();
    return List.of(
        "-XX:+AutoCreateSharedArchive",
        "-XX:SharedArchiveFile=" + file,
        // A JVM that can't use all of the file says so, and goes on without.
        "-Xlog:all=error,cds=off,aot=off:stderr");
  }
}
