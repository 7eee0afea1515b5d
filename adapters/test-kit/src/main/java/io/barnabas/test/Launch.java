package io.barnabas.test;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node.
 *
 * @param stop completes when it is asked to stop
 * @param ended completes when the node holds no port and no file any more
 * @param process null in this JVM
 */
record Launch(
    CompletableFuture<Void> ready,
    CompletableFuture<Void> stop,
    CompletableFuture<Void> ended,
    @Nullable Process process) {
  Launch(@Nullable Process process) {
    this(new CompletableFuture<>(), new CompletableFuture<>(), new CompletableFuture<>(), process);
  }

  /** Takes a line that the node has printed. Warnings are shown, since nobody reads its log. */
  void hear(String line) {
    if (line.startsWith("Barnabas is ready")) {
      ready.complete(null);
    } else if (line.startsWith("Warning: ")) {
      System.err.println("barnabas-test: " + line);
    }
  }

  /** Marks the end. The reason counts only if the node never got ready. */
  void end(Throwable reason) {
    ready.completeExceptionally(reason);
    ended.complete(null);
  }

  boolean wasReady() {
    return ready.isDone() && !ready.isCompletedExceptionally();
  }

  /** Whether it served clients and is gone, as a child process that was killed. */
  boolean hasDied() {
    return wasReady() && (ended.isDone() || (process != null && !process.toHandle().isAlive()));
  }

  /** Asks for a clean shutdown, also during the start. */
  void askToStop() {
    stop.complete(null);
    try {
      if (process != null) {
        process.getOutputStream().close();
      }
    } catch (IOException gone) {
      // It has ended already.
    }
  }

  /** Threads can't be killed. */
  void kill() {
    if (process != null) {
      process.destroyForcibly();
    }
  }
}
