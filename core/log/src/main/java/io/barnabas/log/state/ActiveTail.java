package io.barnabas.log.state;

import io.barnabas.log.LogConfig;
import io.barnabas.log.segment.RecentBatches;
import io.barnabas.log.segment.SegmentIndex;
import io.barnabas.record.RecordBatch;

/** The end of a log as appends need it: the active segment's indexes and when it must be sealed. */
public final class ActiveTail {
  /** Each roll syncs several files. */
  private static final long MIN_EARLY_BYTES = 1 << 20;

  private final SegmentIndex index;
  private final RecentBatches recent = new RecentBatches();
  private final long jitterMs;
  private long createdMs;

  /** As {@link #createdMs}, but a restart does not make the segment young again. */
  private long begunMs;

  private long firstTimestampMs;

  /**
   * The tail of a segment.
   *
   * @param firstTimestampMs largest timestamp of the segment's first batch, -1 if there is none
   * @param createdMs wall-clock time from which its age counts, unless it is empty
   * @param jitterMs how much earlier than {@code segment.ms} it is sealed, so that many are not
   *     sealed at once
   */
  public ActiveTail(SegmentIndex index, long firstTimestampMs, long createdMs, long jitterMs) {
    this.index = index;
    this.firstTimestampMs = firstTimestampMs;
    this.createdMs = createdMs;
    this.begunMs = firstTimestampMs < 0 ? createdMs : Math.min(firstTimestampMs, createdMs);
    this.jitterMs = jitterMs;
  }

  public SegmentIndex index() {
    return index;
  }

  public RecentBatches recent() {
    return recent;
  }

  /** Notes a batch appended at a position of the active segment. */
  public void onBatch(RecordBatch batch, int position, int indexIntervalBytes) {
    if (position == 0) {
      firstTimestampMs = batch.maxTimestamp();
    }
    index.onBatch(batch, position, indexIntervalBytes);
    recent.add(batch.baseOffset(), batch.nextOffset(), position, batch.sizeBytes());
  }

  /**
   * Whether an append must go to a new segment.
   *
   * @param sizeBytes of the active segment
   */
  public boolean mustRoll(LogConfig config, long sizeBytes, AppendSummary append, long nowMs) {
    LogConfig.Segments limits = config.segments();
    if (sizeBytes == 0) {
      createdMs = nowMs;
      begunMs = nowMs;
      return false;
    }
    return sizeBytes > limits.bytes() - append.sizeBytes()
        || ageMs(append.maxTimestampMs(), nowMs) > config.sealAfterMs() - jitterMs
        || index.isFull(limits.indexBytes())
        || !index.reaches(append.lastOffset());
  }

  /**
   * Whether a new segment would help retention. Goes by the clock, because a backfill's timestamps
   * may pass a thousand times as fast.
   *
   * @param diskShareBytes the largest segment that suits the disk
   */
  public boolean shouldRoll(LogConfig config, long sizeBytes, long diskShareBytes, long nowMs) {
    LogConfig.Segments limits = config.segments();
    // A stamp from before the retention limit is a backfill's, and says nothing of the segment.
    long limitMs = config.retention().ms();
    long sinceMs = limitMs >= 0 && createdMs - begunMs > limitMs ? createdMs : begunMs;
    return sizeBytes > 0
        && ((limits.earlyBytes() >= 0
                && sizeBytes
                    >= Math.max(MIN_EARLY_BYTES, Math.min(limits.earlyBytes(), diskShareBytes)))
            || (limits.earlyMs() >= 0 && nowMs - sinceMs > limits.earlyMs()));
  }

  /** By the records' own time, as in Kafka, or by the clock if their time passes more slowly. */
  private long ageMs(long appendTimestampMs, long nowMs) {
    return Math.max(
        nowMs - createdMs, firstTimestampMs < 0 ? 0 : appendTimestampMs - firstTimestampMs);
  }
}
