package io.barnabas.broker.member;

import io.barnabas.replication.CopyLimit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits copying for all shards together. A second's worth may go out at once; what was counted
 * beyond the rate is waited for.
 */
public final class SharedCopyLimit implements CopyLimit {
  private static final long SECOND_NS = 1_000_000_000;

  /** When all that was counted would have been copied at the rate. */
  private final AtomicLong paidUntilNs = new AtomicLong(Long.MIN_VALUE);

  private volatile long bytesPerSecond = Long.MAX_VALUE;

  /** Takes another rate over; what was copied at the old one is forgotten. */
  public void set(long newBytesPerSecond) {
    if (newBytesPerSecond != bytesPerSecond) {
      bytesPerSecond = newBytesPerSecond;
      paidUntilNs.set(Long.MIN_VALUE);
    }
  }

  @Override
  public boolean admits(long nowNs) {
    return bytesPerSecond == Long.MAX_VALUE || paidUntilNs.get() < nowNs + SECOND_NS;
  }

  @Override
  public void count(long bytes, long nowNs) {
    double costNs = (double) bytes * SECOND_NS / Math.max(1, bytesPerSecond);
    paidUntilNs.accumulateAndGet(nowNs, (until, now) -> Math.max(until, now) + (long) costNs);
  }
}
