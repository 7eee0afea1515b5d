package io.barnabas.broker.share;

import io.barnabas.environment.DividedMemory;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.replication.Permits;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/**
 * Bounds the records that share fetches have on one shard's heap: those being read, and those that
 * wait for the rest of their response. Like conversions, they draw on the share for decompression.
 */
final class ReadMemory {
  private static final int MAX_READS = 8;

  private final DividedMemory.Part memory;
  private final Permits reads;
  private long heldBytes;

  ReadMemory(Shard shard, DividedMemory.Part memory) {
    this.memory = memory;
    reads = new Permits(shard, MAX_READS);
  }

  /** Of one response too; a single batch may be larger. It falls while other shards read. */
  int maxReadBytes() {
    return Math.clamp(memory.limitBytes() / 2 / MAX_READS, 1, 16 << 20);
  }

  /** Starts a read in its turn, and tells it how many of the wanted bytes it may take. */
  <T> CompletionStage<T> inTurn(int wantedBytes, IntFunction<CompletionStage<T>> read) {
    return reads.run(
        () -> {
          int bytes = Math.clamp(wantedBytes, 0, maxReadBytes());
          memory.add(bytes);
          return Stages.attempt(() -> read.apply(bytes)).whenComplete((_, _) -> memory.add(-bytes));
        });
  }

  /** Negative bytes are given back. */
  void hold(long bytes) {
    heldBytes += bytes;
    memory.add(bytes);
  }

  /** Then a fetch that has any records responds with them. */
  boolean isTight() {
    return heldBytes > (long) MAX_READS * maxReadBytes();
  }
}
