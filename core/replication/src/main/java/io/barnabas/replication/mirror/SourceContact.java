package io.barnabas.replication.mirror;

import io.barnabas.environment.Clock;
import io.barnabas.log.PartitionLog;
import io.barnabas.record.RecordBatch;
import java.util.List;

/** What a partition has heard of its source's end, and when. */
final class SourceContact {
  /** Elections and reconnects take less. */
  private static final long MIN_OUTAGE_MS = 5_000;

  /** A copy that goes on is as good as any consumer, unless it lags for this long. */
  private static final long MIN_LAG_MS = 3_600_000;

  private final Clock clock;
  private long endOffset = -1;
  private long contactMs;
  private long caughtUpMs;

  /** The source's end at some moment: a copy that reaches it has all from before then. */
  private long goalOffset = Long.MAX_VALUE;

  private long goalMs;

  private long earlierOutageMs;
  private long unsafeEndOffset;

  SourceContact(Clock clock) {
    this.clock = clock;
    contactMs = caughtUpMs = nowMs();
  }

  long nowMs() {
    return clock.monotonicNs() / 1_000_000;
  }

  /** -1 before the first response. */
  long endOffset() {
    return endOffset;
  }

  long ageMs() {
    return nowMs() - contactMs;
  }

  long lagMs() {
    return nowMs() - caughtUpMs;
  }

  /** An earlier leader may have had no contact since this wall-clock time. */
  void inherit(long lastContactMs) {
    earlierOutageMs = endOffset < 0 ? Math.max(0, clock.wallMs() - lastContactMs) : 0;
  }

  /** Notes the source's high watermark, before the records that came with it are appended. */
  void onResponse(long highWatermark, PartitionLog log) {
    long nowMs = nowMs();
    long keptMs = log.config().compaction().deleteRetentionMs();
    boolean isLate =
        nowMs - contactMs + earlierOutageMs > Math.max(keptMs, MIN_OUTAGE_MS)
            || nowMs - caughtUpMs > Math.max(keptMs, MIN_LAG_MS);
    if (log.logEndOffset() == log.logStartOffset() && isLate) {
      caughtUpMs = nowMs; // no value is here whose tombstone could be missed
    } else if (isLate) {
      // Whatever the cleanup policy here: a consumer may not read the source's.

      unsafeEndOffset = Math.max(unsafeEndOffset, highWatermark);
    }
    endOffset = highWatermark;
    contactMs = nowMs;
    earlierOutageMs = 0;
  }

  void onCopied(long logEndOffset) {
    if (logEndOffset >= goalOffset) {
      caughtUpMs = Math.max(caughtUpMs, goalMs);
    }
    if (logEndOffset >= goalOffset || goalOffset > endOffset) {
      goalOffset = endOffset;
      goalMs = contactMs;
    }
    if (logEndOffset >= endOffset) {
      caughtUpMs = contactMs;
    }
  }

  /**
   * Whether compaction may have taken tombstones or markers out of these batches before they were
   * copied.
   */
  boolean mayLackTombstones(List<RecordBatch> batches, long logEndOffset) {
    long nextOffset = logEndOffset;
    for (RecordBatch batch : batches) {
      if (nextOffset >= unsafeEndOffset) {
        break;
      }
      if (batch.baseOffset() > nextOffset || SourceBatches.lacksRecords(batch)) {
        return true;
      }
      nextOffset = batch.nextOffset();
    }
    return false;
  }
}
