package io.barnabas.environment;

import io.barnabas.environment.Timers.Timer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Calls when the earliest of many deadlines has come. One timer does for all of them: it is set
 * anew only when it runs, or for an earlier deadline. One shard.
 */
public final class DeadlineTimer {
  /** For an owner that has no deadline left. */
  public static final long NONE = Long.MAX_VALUE;

  private static final long NS_PER_MS = 1_000_000;
  private static final long RETRY_MS = 1_000;

  private final Clock clock;
  private final Timers timers;
  private final LongUnaryOperator expire;
  private @Nullable Timer timer;
  private long nextNs;

  /**
   * @param expire given the time, ends what is due, and returns the earliest deadline left or
   *     {@link #NONE}; if it throws, it is called again after a second
   */
  public DeadlineTimer(Shard shard, LongUnaryOperator expire) {
    this(shard.clock(), shard.timers(), expire);
  }

  public DeadlineTimer(Clock clock, Timers timers, LongUnaryOperator expire) {
    this.clock = clock;
    this.timers = timers;
    this.expire = expire;
  }

  /** The deadline that is so far from now, by {@link Clock#monotonicNs}. */
  public long after(long delayMs) {
    return clock.monotonicNs() + delayMs * NS_PER_MS;
  }

  /** Has the owner called at a deadline, or before. */
  public void watch(long deadlineNs) {
    if (timer == null || deadlineNs < nextNs) {
      cancel();
      nextNs = deadlineNs;
      long delayNs = deadlineNs - clock.monotonicNs();
      timer = timers.schedule(Math.ceilDiv(delayNs, NS_PER_MS), this::run);
    }
  }

  private void run() {
    timer = null;
    long leftNs;
    try {
      leftNs = expire.applyAsLong(clock.monotonicNs());
    } catch (RuntimeException | Error defect) {
      // The owner's other deadlines must still expire. The shard reports the defect.
      watch(after(RETRY_MS));
      throw defect;
    }
    if (leftNs != NONE) {
      watch(leftNs);
    }
  }

  public void cancel() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }
}
