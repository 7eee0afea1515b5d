package io.barnabas.network;

import java.util.function.LongSupplier;

/**
 * Decides how many workers are woken as soon as there is work for them. It goes by processor time:
 * by the wall clock, workers that wait for a core would call for still more workers.
 */
final class WorkerLoad {
  static final long WINDOW_NS = 15_000_000;

  /** Only busy workers are measured, so no measurement for this long means little load. */
  static final long VALID_NS = 50_000_000;

  /** Workers that are this full hide how much more work there is, so their number is multiplied. */
  private static final double SATURATED = 0.85;

  private static final int GROWTH = 4;

  /** Workers are kept while the others would be over two thirds full. */
  private static final double HEADROOM = 1.5;

  private final int workers;
  private final LongSupplier cpuNs;
  private volatile int byLoad = 1;
  private volatile int stalled;
  private volatile boolean hasPaused = true;
  private volatile long measuredNs;
  private long measuredCpuNs;

  /**
   * @param cpuNs the processor time of all workers so far
   */
  WorkerLoad(int workers, LongSupplier cpuNs) {
    this.workers = workers;
    this.cpuNs = cpuNs;
  }

  /** How many workers are to run while there is work. Any thread. */
  int width() {
    return Math.min(workers, byLoad + stalled);
  }

  /**
   * On the watchdog's thread.
   *
   * @param stalledWorkers those in a long turn, which can't take the work of other shards
   */
  void measure(long nowNs, int stalledWorkers) {
    stalled = stalledWorkers;
    long elapsedNs = nowNs - measuredNs;
    if (elapsedNs >= WINDOW_NS) {
      long usedNs = cpuNs.getAsLong();
      double busyCores = (double) (usedNs - measuredCpuNs) / elapsedNs;
      byLoad = Math.clamp(wanted(busyCores), 1, workers);
      measuredCpuNs = usedNs;
      measuredNs = nowNs;
      hasPaused = false;
    }
  }

  private long wanted(double busyCores) {
    boolean isSaturated = busyCores >= SATURATED * byLoad;
    if (byLoad == 1) {
      // One worker is often full for a moment, so the first step is a small one. On a virtual
      // machine with steal time it never seems full, but it has no pause either.
      return isSaturated || !hasPaused ? 2 : 1;
    }
    return isSaturated ? (long) byLoad * GROWTH : 1 + (long) (busyCores * HEADROOM);
  }

  /** A worker starts after a time in which none ran, and so nothing was measured. Any thread. */
  void onFirstWorker(long nowNs) {
    stalled = 0;
    hasPaused = true;
    if (nowNs - measuredNs > VALID_NS) {
      byLoad = 1;
    }
  }
}
