package io.barnabas.replication;

import io.barnabas.environment.Internal;
import io.barnabas.log.PartitionLog;

/**
 * When fetched batches reached a replica in sync, by this broker's wall clock. If it comes to lead
 * a mirror, that tells how its predecessors fared: timestamps are the producers' choice.
 */
@Internal
public final class Arrivals {
  /** Kafka's default of message.timestamp.after.max.ms. */
  private static final long MAX_SKEW_MS = 3_600_000;

  /** Elections and reconnects take less. */
  private static final long MIN_OUTAGE_MS = 5_000;

  /** -1 if the last batch came before the log was opened, or while it was out of sync. */
  private long lastMs = -1;

  /** Since then, no pause was long enough for an outage. */
  private long steadySinceMs;

  /** The worst that the copy's past may have been. */
  public record Past(long outageMs, long lagMs) {}

  /** The longest time without contact in which the source removes no tombstone. */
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
   * Any time since the last batch was produced is an outage, unless batches were seen to arrive.
   */
  public Past past(long lastTimestampMs, MirrorTerms terms, long wallMs) {
    // What a failback keeps is older than its link.
    long earliestMs = terms.cutOffset() > 0 ? 0 : terms.sinceMs();
    boolean wasSeen = lastMs >= terms.sinceMs();
    long arrivedMs = wasSeen ? lastMs : wallMs;
    long producedMs =
        lastTimestampMs > arrivedMs + (wasSeen ? MAX_SKEW_MS : 0)
            ? earliestMs
            : Math.max(earliestMs, Math.min(lastTimestampMs, arrivedMs));
    long unseenUntilMs = wasSeen ? Math.max(steadySinceMs, terms.sinceMs()) : wallMs;
    return new Past(Math.max(wallMs - arrivedMs, unseenUntilMs - producedMs), wallMs - producedMs);
  }
}
