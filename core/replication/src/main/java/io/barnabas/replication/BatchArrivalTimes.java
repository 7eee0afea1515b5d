package io.barnabas.replication;

import io.barnabas.log.partition.PartitionLog;

/**
 * Tracks when fetched batches reached an in-sync replica, by this broker's wall clock. If the
 * replica becomes a mirror's leader, these times show whether earlier leaders had outages. Record
 * timestamps cannot show that, because producers set them.
 */
public final class BatchArrivalTimes {
  /** Kafka's default of message.timestamp.after.max.ms. */
  private static final long MAX_SKEW_MS = 3_600_000;

  /** Shorter pauses, such as elections and reconnects, do not count as outages. */
  private static final long MIN_OUTAGE_MS = 5_000;

  /** When the last batch arrived; -1 if before the log was opened, or while out of sync. */
  private long lastMs = -1;

  /** The time since which batches have arrived without an outage. */
  private long steadySinceMs;

  /** Worst-case estimates of the mirror's earlier outage and lag. */
  public record Past(long outageMs, long lagMs) {}

  /** The longest outage during which the source cluster cannot have removed a tombstone. */
  public static long maxOutageMs(PartitionLog log) {
    return Math.max(log.config().compaction().deleteRetentionMs(), MIN_OUTAGE_MS);
  }

  /** To be called before the append. */
  void note(PartitionLog log, boolean isInSync, long wallMs) {
    if (log.logEndOffset() == log.logStartOffset()) {
      steadySinceMs = 0;
    } else if (lastMs < 0 || wallMs - lastMs > maxOutageMs(log)) {
      steadySinceMs = wallMs;
    }
    lastMs = isInSync ? wallMs : -1;
  }

  /**
   * Counts all time since the last batch was produced as an outage, except while this replica saw
   * batches arrive.
   */
  public Past past(
      PartitionLog log, long lastTimestampMs, MirrorPartitionMetadata terms, long wallMs) {
    // The records that a failback keeps are older than the mirror link.
    long earliestMs = terms.cutOffset() > 0 ? 0 : terms.sinceMs();
    boolean wasSeen = lastMs >= terms.sinceMs();
    long arrivedMs = wasSeen ? lastMs : wallMs;
    // Without an arrival time, allow for a producer's clock that was ahead. The allowance stays
    // small beside the tolerated outage, so that a mere restart fails no partition.
    long skewMs = wasSeen ? 0 : Math.min(MAX_SKEW_MS, maxOutageMs(log) / 10);
    long producedMs =
        lastTimestampMs > arrivedMs + (wasSeen ? MAX_SKEW_MS : 0)
            ? earliestMs
            : Math.max(earliestMs, Math.min(Math.max(0, lastTimestampMs) - skewMs, arrivedMs));
    long unseenUntilMs = wasSeen ? Math.max(steadySinceMs, terms.sinceMs()) : wallMs;
    return new Past(Math.max(wallMs - arrivedMs, unseenUntilMs - producedMs), wallMs - producedMs);
  }
}
