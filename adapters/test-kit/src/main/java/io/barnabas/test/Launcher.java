package io.barnabas.test;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Starts nodes, in this JVM or beside it. */
sealed interface Launcher permits InProcess, ChildProcess {
  int BROKER_JAVA = 25;

  /** A node that is starting or running. */
  record Launch(CompletableFuture<?> ready, Runnable stop) {}

  Launch launch(NodeSettings node);

  static Launcher choose(@Nullable Path installation) {
    if (installation != null) {
      return new ChildProcess(installation).built();
    }
    if (Runtime.version().feature() >= BROKER_JAVA) {
      return new InProcess();
    }
    String home = System.getProperty("barnabas.home", System.getenv("BARNABAS_HOME"));
    return new ChildProcess(home == null ? ChildProcess.onPath() : Path.of(home)).built();
  }
}
