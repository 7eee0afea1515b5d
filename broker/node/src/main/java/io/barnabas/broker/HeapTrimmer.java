package io.barnabas.broker;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Tasks;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Runs a full collection when the heap has grown. Left alone, the serial collector lets promoted
 * garbage fill the heap up to its maximum size. Confined to the home shard.
 */
final class HeapTrimmer {
  private static final long CHECK_MS = 10_000;
  private static final long MIN_GROWTH_BYTES = 16 << 20;

  /** Pauses for at most a thousandth of the time leave the 99th percentile alone. */
  private static final int WAIT_PER_PAUSE = 1_000;

  private final Shard home;
  private final LongSupplier heapBytes;
  private final Runnable collection;
  private long trimmedBytes;

  /**
   * @param heapBytes the committed size of the heap
   */
  HeapTrimmer(Shard home, LongSupplier heapBytes, Runnable collection) {
    this.home = home;
    this.heapBytes = heapBytes;
    this.collection = collection;
    this.trimmedBytes = heapBytes.getAsLong();
  }

  /** Only the start script enables it, because an embedded broker does not own its JVM. */
  static void startIfEnabled(Shard home) {
    if (Boolean.getBoolean("barnabas.heap.trim")) {
      new HeapTrimmer(home, Runtime.getRuntime()::totalMemory, System::gc).start();
    }
  }

  void start() {
    new Tasks(home).loop("heap trimming", Backoff.fixed(CHECK_MS), this::trim).runIn(CHECK_MS);
  }

  private CompletionStage<Long> trim() {
    long bytes = heapBytes.getAsLong();
    trimmedBytes = Math.min(trimmedBytes, bytes);
    if (bytes - trimmedBytes < Math.max(MIN_GROWTH_BYTES, trimmedBytes / 4)) {
      return CompletableFuture.completedStage(CHECK_MS);
    }
    long startNs = home.clock().monotonicNs();
    collection.run();
    long pauseMs = TimeUnit.NANOSECONDS.toMillis(home.clock().monotonicNs() - startNs);
    trimmedBytes = heapBytes.getAsLong();
    return CompletableFuture.completedStage(Math.max(CHECK_MS, WAIT_PER_PAUSE * pauseMs));
  }
}
