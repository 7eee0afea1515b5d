package io.barnabas.network;

import java.util.function.LongSupplier;

/**
 * Decides how many workers are woken as soon as there is work. It measures CPU time, because by
 * wall-clock time, workers that wait for a core would look busy and cause still more to be woken.
 * Shards that keep waiting for a turn raise the number too.
 */
final class WorkerLoad {
  static final long WINDOW_NS = 15_000_000;

  /** Only busy workers are measured, so no measurement for this long means little load. */
  static final long VALID_NS = 50_000_000;

  /**
   * Above this utilization the real demand can't be measured, so the worker count is multiplied by
   * {@link #GROWTH}.
   */
  private static final double SATURATED = 0.85;

  private static final int GROWTH = 4;

  /** A worker is removed only if the remaining workers would be less than two thirds busy. */
  private static final double HEADROOM = 1.5;

  /**
   * Applies while shards wait. Workers are then added until two thirds of their time is stolen or
   * blocked.
   */
  private static final double BACKLOG_HEADROOM = 3;

  /** Workers that never pause and use less of a core are waiting for one, or blocked. */
  private static final double STARVED = 0.15;

  private final int workers;
  private final LongSupplier cpuNs;
  private volatile int byLoad = 1;
  private volatile int stalled;
  private volatile boolean hasPaused = true;
  private volatile long measuredNs;
  private long measuredCpuNs;
  private boolean isStarved;

  /** Whether a shard was waiting for a turn at every check in this window. */
  private boolean isBacklogged;

  /**
   * @param cpuNs the processor time of all workers so far
   */
  WorkerLoad(int workers, LongSupplier cpuNs) {
    this.workers = workers;
    this.cpuNs = cpuNs;
  }

  /** How many workers should run while there is work. May be called from any thread. */
  int width() {
    return Math.min(workers, byLoad + stalled);
  }

  /**
   * Updates the worker count. Called on the watchdog's thread.
   *
   * @param stalledWorkers the number of workers stuck in a long turn, which can't run other shards
   */
  void measure(long nowNs, int stalledWorkers, boolean hasWaitingShards) {
    stalled = stalledWorkers;
    isBacklogged &= hasWaitingShards;
    long elapsedNs = nowNs - measuredNs;
    if (elapsedNs >= WINDOW_NS) {
      long usedNs = cpuNs.getAsLong();
      double busyCores = (double) (usedNs - measuredCpuNs) / elapsedNs;
      byLoad = Math.clamp(wanted(busyCores), 1, workers);
      isStarved = !hasPaused && busyCores < STARVED;
      measuredCpuNs = usedNs;
      measuredNs = nowNs;
      hasPaused = false;
      isBacklogged = true;
    }
  }

  /** Whether the workers have been busy, and made little progress. On the watchdog's thread. */
  boolean isStarved() {
    return isStarved && !hasPaused;
  }

  private long wanted(double busyCores) {
    boolean isSaturated = busyCores >= SATURATED * byLoad;
    if (byLoad == 1) {
      // A single worker is often briefly saturated, so add only one. Never pausing counts as
      // saturation too, because steal time on a VM keeps the measured utilization low.
      return isSaturated || !hasPaused ? 2 : 1;
    }
    if (isSaturated) {
      return (long) byLoad * GROWTH;
    }
    return isBacklogged && !hasPaused
        ? 2 + (long) (busyCores * BACKLOG_HEADROOM)
        : 1 + (long) (busyCores * HEADROOM);
  }

  /**
   * Called when a worker starts after a period in which no worker ran and nothing was measured. May
   * be called from any thread.
   */
  void onFirstWorker(long nowNs) {
    stalled = 0;
    hasPaused = true;
    if (nowNs - measuredNs > VALID_NS) {
      byLoad = 1;
    }
  }
}
