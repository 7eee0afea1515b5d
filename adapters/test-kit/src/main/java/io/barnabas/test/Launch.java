package io.barnabas.test;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node.
 *
 * @param stop completes when the node is asked to stop
 * @param ended completes when the node has released its ports and files
 * @param process null if the node runs in this JVM
 */
record Launch(
    CompletableFuture<Void> ready,
    CompletableFuture<Void> stop,
    CompletableFuture<Void> ended,
    @Nullable Process process) {
  Launch(@Nullable Process process) {
    this(new CompletableFuture<>(), new CompletableFuture<>(), new CompletableFuture<>(), process);
  }

  /**
   * Handles a line of the node's output. Warnings go to stderr, because nobody reads the node's
   * log.
   */
  void hear(String line) {
    if (line.startsWith("Barnabas is ready")) {
      ready.complete(null);
    } else if (line.startsWith("Warning: ")) {
      System.err.println("barnabas-test: " + line);
    }
  }

  /** Marks the run as ended. The reason is reported only if the node never became ready. */
  void end(Throwable reason) {
    ready.completeExceptionally(reason);
    ended.complete(null);
  }

  boolean wasReady() {
    return ready.isDone() && !ready.isCompletedExceptionally();
  }

  /**
   * Whether the node became ready and has since exited, for example because its process was killed.
   */
  boolean hasDied() {
    return wasReady() && (ended.isDone() || (process != null && !process.toHandle().isAlive()));
  }

  /** Requests a clean shutdown. May be called during startup. */
  void askToStop() {
    stop.complete(null);
    try {
      if (process != null) {
        process.getOutputStream().close();
      }
    } catch (IOException gone) {
      // The process has already exited.
    }
  }

  /**
   * Kills the child process. Does nothing for an in-process node, because threads can't be killed.
   */
  void kill() {
    if (process != null) {
      process.destroyForcibly();
    }
  }
}
