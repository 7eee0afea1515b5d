package io.barnabas.log.partition;

import io.barnabas.environment.Shard;
import io.barnabas.log.compaction.CleanerLimits;
import java.util.ArrayDeque;

/**
 * Limits a broker to {@code log.cleaner.threads} concurrent compaction runs. The runs divide the
 * cleaner's memory and throughput, regardless of the number of shards. The pool's state is confined
 * to the home shard.
 */
public final class CleanerPool {
  private final Shard home;
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private CleanerLimits total;
  private int threads;
  private int running;
  private volatile CleanerLimits each;

  /**
   * Creates a pool.
   *
   * @param total the limits for all compaction runs together
   * @param threads the maximum number of concurrent runs; 0 disables compaction
   */
  public CleanerPool(Shard home, CleanerLimits total, int threads) {
    this.home = home;
    this.total = total;
    this.threads = threads;
    this.each = share(total, threads, 0);
  }

  /** Changes the limits. Call on the home shard. A running compaction keeps its offset map. */
  public void configure(CleanerLimits changed, int changedThreads) {
    total = changed;
    threads = changedThreads;
    admit();
  }

  /** The current limits for one compaction run. */
  CleanerLimits limits() {
    return each;
  }

  /** Runs the task on the shard once a slot is free. The task must call {@link #release}. */
  void acquire(Shard shard, Runnable task) {
    home.execute(
        () -> {
          waiting.add(() -> shard.execute(task));
          admit();
        });
  }

  void release() {
    home.execute(
        () -> {
          running--;
          admit();
        });
  }

  private void admit() {
    int admitted = Math.clamp((long) threads - running, 0, waiting.size());
    running += admitted;
    each = share(total, threads, running);
    for (int i = 0; i < admitted; i++) {
      waiting.remove().run();
    }
  }

  private static CleanerLimits share(CleanerLimits total, int threads, int running) {
    return new CleanerLimits(
        total.dedupeBufferBytes() / Math.max(1, threads),
        total.loadFactor(),
        total.sliceBytes() / Math.max(1, threads),
        total.maxBytesPerSecond() / Math.max(1, running),
        total.backoffMs(),
        total.keptBytes());
  }
}
