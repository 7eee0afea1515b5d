package io.barnabas.mirrorsource;

import io.barnabas.environment.Clock;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.record.RecordBatch;
import io.barnabas.replication.BatchArrivalTimes;
import io.barnabas.replication.MirrorLog;
import io.barnabas.replication.MirrorPartitionMetadata;
import java.util.List;

/** Tracks a partition's source end offset, last contact time and lag. */
final class SourceContact {
  /**
   * A running mirror is as safe from missed tombstones as any consumer, unless it lags for at least
   * this long.
   */
  private static final long MIN_LAG_MS = 3_600_000;

  private final Clock clock;
  private long endOffset = -1;
  private long contactMs;
  private long caughtUpMs;
  private long progressMs;

  /**
   * The source's end offset at {@code goalMs}. A mirror that reaches it is caught up to that time.
   */
  private long goalOffset = Long.MAX_VALUE;

  private long goalMs;

  /**
   * The outage and lag inherited from earlier leaders, on top of {@link #ageMs} and {@link #lagMs}.
   */
  private long earlierOutageMs;

  private long earlierLagMs;
  private long unsafeEndOffset;

  SourceContact(Clock clock) {
    this.clock = clock;
    contactMs = caughtUpMs = progressMs = nowMs();
  }

  long nowMs() {
    return clock.monotonicNs() / 1_000_000;
  }

  /** Returns the source's high watermark, or -1 before the first response. */
  long endOffset() {
    return endOffset;
  }

  long ageMs() {
    return nowMs() - contactMs;
  }

  long lagMs() {
    return nowMs() - caughtUpMs;
  }

  /** Returns the time since the mirror last appended a batch or was caught up. */
  long stalledMs() {
    return nowMs() - Math.max(caughtUpMs, progressMs);
  }

  void onProgress() {
    progressMs = nowMs();
  }

  /**
   * Inherits the outage and lag of earlier leaders, unless this leader has already had a response.
   */
  void inherit(MirrorLog target, long lastTimestampMs, MirrorPartitionMetadata terms) {
    if (endOffset < 0) {
      BatchArrivalTimes.Past past =
          target.arrivals().past(target.log(), lastTimestampMs, terms, clock.wallMs());
      earlierOutageMs = Math.max(0, past.outageMs() - ageMs());
      earlierLagMs = Math.max(0, past.lagMs() - lagMs());
    }
  }

  /** Notes the source's high watermark, before the records that came with it are appended. */
  void onResponse(long highWatermark, long startOffset, PartitionLog log) {
    long nowMs = nowMs();
    long keptMs = log.config().compaction().deleteRetentionMs();
    boolean isLate =
        nowMs - contactMs + earlierOutageMs > BatchArrivalTimes.maxOutageMs(log)
            || nowMs - caughtUpMs + earlierLagMs > Math.max(keptMs, MIN_LAG_MS);
    if (Math.max(log.logStartOffset(), startOffset) >= log.logEndOffset()) {
      // No earlier record remains in the mirror, so a missed tombstone is harmless.
      unsafeEndOffset = 0;
      if (isLate) {
        caughtUpAt(nowMs);
      }
    } else if (isLate) {
      // Ignore the local cleanup policy: the link may not be authorized to read the source's
      // policy.
      unsafeEndOffset = Math.max(unsafeEndOffset, highWatermark);
    }
    endOffset = highWatermark;
    contactMs = nowMs;
    earlierOutageMs = 0;
  }

  void onCopied(long logEndOffset) {
    if (logEndOffset >= goalOffset) {
      caughtUpAt(goalMs);
    }
    if (logEndOffset >= goalOffset || goalOffset > endOffset) {
      goalOffset = endOffset;
      goalMs = contactMs;
    }
    if (logEndOffset >= endOffset) {
      caughtUpAt(contactMs);
    }
  }

  private void caughtUpAt(long timeMs) {
    caughtUpMs = Math.max(caughtUpMs, timeMs);
    earlierLagMs = 0;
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
