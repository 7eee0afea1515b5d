package io.barnabas.console.cluster;

import static io.barnabas.environment.task.Stages.recovery;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads something without keeping a visitor waiting for a broker that hangs. One read runs at a
 * time, and all who ask meanwhile share it. Any thread.
 */
public final class Timely<T> {
  private final Supplier<T> source;
  private @Nullable CompletableFuture<T> running;

  public Timely(Supplier<T> source) {
    this.source = source;
  }

  /** Begins a read; completes empty if that fails, or takes longer. */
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

  /** Whether nobody has asked yet. */
  public synchronized boolean isUnread() {
    return running == null;
  }
}
