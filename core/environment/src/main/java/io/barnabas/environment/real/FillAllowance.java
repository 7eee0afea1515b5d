package io.barnabas.environment.real;

/**
 * Bounds the CPU time that writes spend on filling the page cache. Fresh pages are cheap on most
 * machines. But where the host takes free memory back, the first touch of a gigabyte costs two
 * seconds, and would halve what producers can write. Any thread.
 */
final class FillAllowance {
  /** Enough for a gigabyte at once on such a machine. */
  static final long BURST_NS = 2_500_000_000L;

  /** Readers gain nothing from a file whose cached and uncached pieces take turns. */
  static final long RESUME_NS = 500_000_000L;

  /** Of the time of all cores. */
  private static final int ONE_PART_IN = 6;

  private final int cores;
  private long leftNs = BURST_NS;
  private long countedNs;
  private boolean isSpent;

  FillAllowance(int cores, long nowNs) {
    this.cores = cores;
    this.countedNs = nowNs;
  }

  synchronized boolean allows(long nowNs) {
    long passedNs = Math.clamp(nowNs - countedNs, 0, ONE_PART_IN * 2 * BURST_NS);
    countedNs = nowNs;
    leftNs = Math.min(BURST_NS, leftNs + passedNs * cores / ONE_PART_IN);
    isSpent = leftNs <= (isSpent ? RESUME_NS : 0);
    return !isSpent;
  }

  /** A single slow write is not held against those that follow for long. */
  synchronized void charge(long spentNs) {
    leftNs = Math.max(-RESUME_NS, leftNs - spentNs);
  }
}
