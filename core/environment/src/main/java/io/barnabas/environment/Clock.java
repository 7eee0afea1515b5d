package io.barnabas.environment;

/** Time as a shard sees it. Safe on any thread. */
public interface Clock {
  /**
   * Milliseconds since the epoch; may jump in either direction. For timestamps that leave the
   * process.
   */
  long wallMs();

  /** Nanoseconds since some fixed moment; never goes back. For durations and deadlines. */
  long monotonicNs();

  /**
   * A counter that grows by the time that the machine sleeps, during which {@link #monotonicNs}
   * stands still. Constant where the system does not tell. Slow.
   */
  default long suspendedMs() {
    return 0;
  }

  /**
   * The time by which to judge whether something has reached an age limit, and may be deleted. It
   * disregards a recent leap forward; see {@link SteadyClock}.
   */
  default long nowForAge(long limitMs) {
    return wallMs();
  }

  /** The time from which an age is to count. It disregards a leap backward. */
  default long stampMs() {
    return wallMs();
  }

  /** Reports that the wall clock is ahead of another node's, which counts as a leap just now. */
  default void suspectLeap(long aheadMs) {}

  /** Makes {@link #nowForAge} follow a leap forward at once. */
  default void acceptLeap() {}
}
