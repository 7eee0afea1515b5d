package io.barnabas.coordinator.share.delivery;

import org.jspecify.annotations.Nullable;

/**
 * The effective delivery settings of one share group.
 *
 * @param retriesForever whether a record is still redelivered at the delivery limit
 * @param maxLocks the maximum number of in-flight records per partition
 * @param deadLetters null if undeliverable records are simply archived
 */
public record ShareSettings(
    int lockDurationMs,
    int deliveryLimit,
    boolean retriesForever,
    int maxLocks,
    boolean isReadCommitted,
    boolean allowsRenewal,
    Reset reset,
    Scheduling scheduling,
    @Nullable DeadLetters deadLetters) {

  /** Where a share partition without a start offset begins. */
  public sealed interface Reset {
    record Earliest() implements Reset {}

    record Latest() implements Reset {}

    record ByDuration(long durationMs) implements Reset {}
  }

  /** Delivery options that Kafka does not have. Each is disabled by 0 or false. */
  public record Scheduling(
      long backoffMs, long maxBackoffMs, long delayMs, boolean isOrderedByKey, boolean bypasses) {
    public static final Scheduling NONE = new Scheduling(0, 0, 0, false, false);

    /** Returns the back-off after a failed delivery, which doubles with each attempt. */
    long backoffMs(int deliveryCount) {
      return (long)
          Math.min((double) maxBackoffMs, Math.scalb((double) backoffMs, deliveryCount - 1));
    }

    long longestWaitMs() {
      return backoffMs == 0 ? 0 : maxBackoffMs + 1;
    }

    /**
     * Whether only unfinished records count against the lock limit. Otherwise all offsets in the
     * window count, and one delayed record blocks the rest.
     */
    boolean countsUnfinishedOnly() {
      return bypasses || isOrderedByKey || backoffMs > 0;
    }
  }

  /**
   * The dead-letter topic for undeliverable records.
   *
   * @param copiesRecord whether a dead letter includes the record's key, value and headers
   */
  public record DeadLetters(String topic, boolean copiesRecord) {}
}
