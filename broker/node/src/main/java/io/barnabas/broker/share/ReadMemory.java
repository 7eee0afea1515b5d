package io.barnabas.broker.share;

import io.barnabas.environment.DividedMemory;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.replication.Permits;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/**
 * Limits the heap that share fetches use on one shard, for records being read and records waiting
 * for the rest of their response. Like down-conversions, they use the decompression budget.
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

  /**
   * Returns the size limit of one read and of one response, which a single batch may exceed. The
   * limit shrinks while other shards are reading.
   */
  int maxReadBytes() {
    return Math.clamp(memory.limitBytes() / 2 / MAX_READS, 1, 16 << 20);
  }

  /** Starts a read once a permit is free, and passes it the number of bytes that it may read. */
  <T> CompletionStage<T> inTurn(int wantedBytes, IntFunction<CompletionStage<T>> read) {
    return reads.run(
        () -> {
          int bytes = Math.clamp(wantedBytes, 0, maxReadBytes());
          memory.add(bytes);
          return Stages.attempt(() -> read.apply(bytes)).whenComplete((_, _) -> memory.add(-bytes));
        });
  }

  /** Accounts for bytes held for a response. A negative value releases them. */
  void hold(long bytes) {
    heldBytes += bytes;
    memory.add(bytes);
  }

  /** Whether memory is so scarce that a fetch should respond with the records it already has. */
  boolean isTight() {
    return heldBytes > (long) MAX_READS * maxReadBytes();
  }
}
