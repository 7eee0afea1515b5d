package io.barnabas.broker.fetch;

import io.barnabas.environment.Shard;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Runs one down-conversion for old clients at a time, because each copies records onto the heap.
 * Confined to one shard.
 */
final class ConversionQueue {
  private final Shard shard;
  private final Queue<Runnable> fetches = new ArrayDeque<>();

  ConversionQueue(Shard shard) {
    this.shard = shard;
  }

  /** Runs a conversion after those that were submitted before. */
  <T> CompletionStage<T> submit(Supplier<CompletionStage<T>> conversion) {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    fetches.add(() -> turn.complete(null));
    if (fetches.size() == 1) {
      turn.complete(null);
    }
    return turn.thenCompose(_ -> conversion.get())
        .whenComplete((_, _) -> shard.execute(this::next));
  }

  private void next() {
    fetches.remove();
    if (!fetches.isEmpty()) {
      fetches.element().run();
    }
  }
}
