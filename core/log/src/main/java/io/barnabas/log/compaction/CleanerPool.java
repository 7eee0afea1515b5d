package io.barnabas.log.compaction;

import io.barnabas.environment.Shard;
import java.util.ArrayDeque;

/**
 * Lets the shards of a broker take turns at compaction, {@code log.cleaner.threads} at a time. So
 * memory and throughput are divided among the cleanings, however many shards there are. Its state
 * belongs to the home shard.
 */
public final class CleanerPool {
  private final Shard home;
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private CleanerLimits total;
  private int threads;
  private int running;
  private volatile CleanerLimits each;

  /**
   * @param total for all cleanings together
   * @param threads 0 lets none begin
   */
  public CleanerPool(Shard home, CleanerLimits total, int threads) {
    this.home = home;
    this.total = total;
    this.threads = threads;
    this.each = share(total, threads, 0);
  }

  /** Changes the limits, on the home shard. A cleaning under way keeps its offset map. */
  public void configure(CleanerLimits changed, int changedThreads) {
    total = changed;
    threads = changedThreads;
    admit();
  }

  /** What one cleaning may use now. */
  CleanerLimits limits() {
    return each;
  }

  /** Runs the task on a shard when its turn has come; it is to {@link #release} that. */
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
        total.backoffMs());
  }
}
