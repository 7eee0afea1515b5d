package io.barnabas.broker.metrics;

import io.barnabas.observability.metrics.Samples;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.AbstractHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.IntCountsHistogram;

/**
 * Counts all samples, but keeps a histogram of only the last one to two minutes, so that old
 * samples do not mask current behaviour. Confined to one shard.
 */
public final class RecentSamples {
  private static final long WINDOW_NS = TimeUnit.MINUTES.toNanos(1);
  private static final int SIGNIFICANT_DIGITS = 2;

  /**
   * Covers any request size, and durations of up to 35 minutes in microseconds. Limits a histogram
   * to 13 KB.
   */
  private static final long MAX_VALUE = Integer.MAX_VALUE;

  private final double perUnit;
  private long count;
  private long windowEndsNs;
  private AbstractHistogram current = new IntCountsHistogram(SIGNIFICANT_DIGITS);
  private AbstractHistogram previous = new IntCountsHistogram(SIGNIFICANT_DIGITS);

  private RecentSamples(double perUnit, long nowNs) {
    this.perUnit = perUnit;
    this.windowEndsNs = nowNs + WINDOW_NS;
  }

  /** Creates an instance for {@link #addDuration}, which reports in milliseconds. */
  static RecentSamples ofDurations(long nowNs) {
    return new RecentSamples(1_000, nowNs);
  }

  public static RecentSamples ofValues(long nowNs) {
    return new RecentSamples(1, nowNs);
  }

  void addDuration(long durationNs, long nowNs) {
    add(durationNs / 1_000, nowNs);
  }

  public void add(long value, long nowNs) {
    turn(nowNs);
    count++;
    current.recordValue(Math.clamp(value, 0, MAX_VALUE));
  }

  private void turn(long nowNs) {
    long overdueNs = nowNs - windowEndsNs;
    if (overdueNs < 0) {
      return;
    }
    AbstractHistogram oldest = previous;
    previous = current;
    current = oldest;
    current.reset();
    if (overdueNs >= WINDOW_NS) {
      previous.reset();
    }
    windowEndsNs = nowNs + WINDOW_NS;
  }

  public Samples snapshot(long nowNs) {
    turn(nowNs);
    Histogram recent = new Histogram(current);
    recent.add(current);
    recent.add(previous);
    return new Samples(count, recent, perUnit);
  }
}
