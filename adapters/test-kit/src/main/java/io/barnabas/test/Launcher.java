package io.barnabas.test;

import java.nio.file.Path;
import java.util.Optional;

/** Starts nodes, in this JVM or as child processes. */
sealed interface Launcher permits InProcess, ChildProcess {
  Launch launch(NodeSettings node);

  /** The default launcher, used if the builder specifies neither a JDK nor an installation. */
  static Launcher ofThisMachine() {
    if (Runtime.version().feature() >= Jdks.BROKER_JAVA) {
      return new InProcess();
    }
    return named("barnabas.java.home", "BARNABAS_JAVA_HOME")
        .map(ChildProcess::onJava)
        .or(() -> named("barnabas.home", "BARNABAS_HOME").map(ChildProcess::installedAt))
        .or(() -> Jdks.ofThisMachine().find().map(ChildProcess::onJava))
        .or(() -> Jdks.ofThisMachine().homeOnPath("barnabas").map(ChildProcess::installedAt))
        .orElseThrow(() -> new IllegalStateException(Jdks.HOW_TO_GET_ONE));
  }

  private static Optional<Path> named(String property, String variable) {
    String name = System.getProperty(property, System.getenv(variable));
    return name == null || name.isBlank() ? Optional.empty() : Optional.of(Path.of(name));
  }
}
