package io.barnabas.environment;

import java.util.Arrays;

/**
 * How long a device's journal commits have taken, each with its write and its sync. Not
 * thread-safe.
 */
public final class CommitTimes {
  /** A count and not a period, so that an idle broker still knows its disk. */
  public static final int KEPT = 1_000;

  private final long[] recentNs = new long[KEPT];
  private long count;

  CommitTimes() {}

  void add(long tookNs) {
    recentNs[(int) (count++ % KEPT)] = tookNs;
  }

  CommitTimes copy() {
    CommitTimes copy = new CommitTimes();
    System.arraycopy(recentNs, 0, copy.recentNs, 0, KEPT);
    copy.count = count;
    return copy;
  }

  /** The commits since the start. */
  public long count() {
    return count;
  }

  /** The times of the latest commits, the shortest first. */
  public long[] sortedUs() {
    return Arrays.stream(recentNs).limit(count).map(it -> it / 1_000).sorted().toArray();
  }
}
