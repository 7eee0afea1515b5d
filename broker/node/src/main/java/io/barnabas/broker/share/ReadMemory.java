package io.barnabas.broker.share;

import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.Shard;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Bounds the records that share fetches have on one shard's heap: those being read, and those that
 * wait for the rest of their response. Like conversions, they draw on the share for decompression.
 */
final class ReadMemory {
  private static final int MAX_READS = 8;

  private final Shard shard;
  private final int maxReadBytes;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private int reads;
  private long heldBytes;

  ReadMemory(Shard shard) {
    this.shard = shard;
    long shareBytes = shard.budget().perShard(ResourceBudget.Share.DECOMPRESSION);
    this.maxReadBytes = Math.clamp(shareBytes / 2 / MAX_READS, 1, 16 << 20);
  }

  /** Of one response too; a single batch may be larger. */
  int maxReadBytes() {
    return maxReadBytes;
  }

  <T> CompletionStage<T> inTurn(Supplier<CompletionStage<T>> read) {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    if (reads < MAX_READS) {
      reads++;
      turn.complete(null);
    } else {
      waiting.add(() -> turn.complete(null));
    }
    return turn.thenCompose(_ -> read.get()).whenComplete((_, _) -> passOn());
  }

  private void passOn() {
    if (waiting.isEmpty()) {
      reads--;
    } else {
      shard.execute(waiting.remove());
    }
  }

  /** Negative bytes are given back. */
  void hold(long bytes) {
    heldBytes += bytes;
  }

  /** Then a fetch that has any records responds with them. */
  boolean isTight() {
    return heldBytes > (long) MAX_READS * maxReadBytes;
  }
}
