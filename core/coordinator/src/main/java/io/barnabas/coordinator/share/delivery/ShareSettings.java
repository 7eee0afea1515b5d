package io.barnabas.coordinator.share.delivery;

import org.jspecify.annotations.Nullable;

/**
 * What one share group goes by.
 *
 * @param maxLocks bounds the window of records in progress, for each partition
 * @param deadLetters null where records that are given up are only archived
 */
public record ShareSettings(
    int lockDurationMs,
    int deliveryLimit,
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

  /** What Kafka does not have; 0 and false turn it off. */
  public record Scheduling(
      long backoffMs, long maxBackoffMs, long delayMs, boolean isOrderedByKey, boolean bypasses) {
    public static final Scheduling NONE = new Scheduling(0, 0, 0, false, false);

    /** How long a record waits after a failed delivery; it doubles with each. */
    long backoffMs(int deliveryCount) {
      return (long)
          Math.min((double) maxBackoffMs, Math.scalb((double) backoffMs, deliveryCount - 1));
    }

    long longestWaitMs() {
      return backoffMs == 0 ? 0 : maxBackoffMs + 1;
    }

    /** Otherwise the window counts offsets, and one record that waits stops the rest. */
    boolean countsUnfinishedOnly() {
      return bypasses || isOrderedByKey || backoffMs > 0;
    }
  }

  /**
   * Where records go that are given up.
   *
   * @param copiesRecord whether a dead letter has the record's key, value and headers
   */
  public record DeadLetters(String topic, boolean copiesRecord) {}
}
