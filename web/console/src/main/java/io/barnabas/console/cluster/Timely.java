package io.barnabas.console.cluster;

import static io.barnabas.environment.Stages.recovery;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a value with a timeout, so that a hung broker does not keep the user waiting. Concurrent
 * callers share one read. Thread-safe.
 */
public final class Timely<T> {
  private final Supplier<T> source;
  private @Nullable CompletableFuture<T> running;

  public Timely(Supplier<T> source) {
    this.source = source;
  }

  /**
   * Starts a read, or joins the running one. The result is empty if the read fails or times out.
   */
  public synchronized CompletableFuture<Optional<T>> within(long timeoutMs) {
    CompletableFuture<T> read = running;
    if (read == null || read.isDone()) {
      read = CompletableFuture.supplyAsync(source, Thread::startVirtualThread);
      running = read;
    }
    return read.thenApply(Optional::of)
        .exceptionally(recovery(_ -> Optional.empty()))
        .completeOnTimeout(Optional.empty(), timeoutMs, TimeUnit.MILLISECONDS);
  }

  /** Whether no read has been started yet. */
  public synchronized boolean isUnread() {
    return running == null;
  }
}
