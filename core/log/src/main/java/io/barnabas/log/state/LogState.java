package io.barnabas.log.state;

import io.barnabas.environment.Shard;
import io.barnabas.log.LateArrivals;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.producer.ProducerStates;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentIndex;
import io.barnabas.log.segment.Segments;
import java.util.function.Function;

/**
 * Holds what the shard knows of a log. At all times: log start offset ≤ last stable offset ≤ high
 * watermark ≤ written offset ≤ log end offset.
 */
public final class LogState {
  private final Shard shard;
  private final LogIdentity identity;
  private final Segments segments;
  private final LeaderEpochs epochs;
  private final LateArrivals arrivals;
  private final ProducerStates producers;
  private final LogIntegrity integrity;
  private LogConfig config;
  private ActiveTail tail;
  private long logStartOffset;
  private long highWatermark;
  private long writtenOffset;
  private long logEndOffset;
  private long cleaningLimit = Long.MAX_VALUE;
  private boolean skipsDeleteDelay;
  private boolean isRebuilding;
  private boolean isRebuildUrgent;

  public LogState(
      Shard shard,
      LogIdentity identity,
      LogConfig config,
      LoadedLog loaded,
      Function<LogState, LogIntegrity> integrityOf) {
    this.shard = shard;
    this.identity = identity;
    this.config = config;
    segments = new Segments(loaded.segments());
    epochs = loaded.epochs();
    arrivals = loaded.arrivals();
    producers = loaded.producers();
    logStartOffset = loaded.logStartOffset();
    highWatermark = loaded.logStartOffset();
    writtenOffset = loaded.logEndOffset();
    logEndOffset = loaded.logEndOffset();
    tail = tailOf(loaded.activeIndex(), loaded.firstTimestampMs());
    integrity = integrityOf.apply(this);
  }

  /** Whether no producer waits for the log's appends, so that they give way to other logs'. */
  public boolean isRebuilding() {
    return isRebuilding;
  }

  public boolean isRebuildUrgent() {
    return isRebuildUrgent;
  }

  public void rebuild(boolean rebuilds, boolean isUrgent) {
    isRebuildUrgent = isUrgent;
    isRebuilding = rebuilds;
  }

  public LogIntegrity integrity() {
    return integrity;
  }

  public Shard shard() {
    return shard;
  }

  public LogIdentity identity() {
    return identity;
  }

  public LogConfig config() {
    return config;
  }

  public void configure(LogConfig changed) {
    config = changed;
  }

  /** Only records below it may replace earlier ones. */
  public long cleanableEnd() {
    return Math.min(lastStableOffset(), cleaningLimit);
  }

  public void skipDeleteDelay(boolean skips) {
    skipsDeleteDelay = skips;
  }

  /** How long the files of a deleted segment stay. */
  public long deleteDelayMs() {
    return skipsDeleteDelay ? 0 : config().fileDeleteDelayMs();
  }

  public void limitCleaning(long offset) {
    cleaningLimit = offset;
  }

  public Segments segments() {
    return segments;
  }

  public ActiveTail tail() {
    return tail;
  }

  public LeaderEpochs epochs() {
    return epochs;
  }

  public LateArrivals arrivals() {
    return arrivals;
  }

  /** Notes a batch that arrives now, and is the next to be appended. */
  public void noteArrival(long timestampMs) {
    arrivals.note(logEndOffset, timestampMs, shard.clock().stampMs(), config.retention().ms());
  }

  /** When the last late batch below an offset arrived; -1 if there is none. */
  public long lateArrivalBelow(long endOffset) {
    return arrivals.latestBelow(endOffset, shard.clock().stampMs());
  }

  public ProducerStates producers() {
    return producers;
  }

  public long logStartOffset() {
    return logStartOffset;
  }

  public long highWatermark() {
    return highWatermark;
  }

  public long writtenOffset() {
    return writtenOffset;
  }

  public long logEndOffset() {
    return logEndOffset;
  }

  public void noteAppended(long lastOffset) {
    logEndOffset = lastOffset + 1;
  }

  public void noteWritten(long endOffset) {
    writtenOffset = endOffset;
  }

  /** Below it all is committed, and no transaction is open. */
  public long lastStableOffset() {
    return Math.max(logStartOffset, Math.min(highWatermark, producers.firstUnstableOffset()));
  }

  /** Moves the high watermark up, to the written offset at most; true if it moved. */
  public boolean raiseHighWatermark(long offset) {
    long raised = Math.min(offset, writtenOffset);
    boolean moves = raised > highWatermark;
    if (moves) {
      highWatermark = raised;
      producers.settle(raised);
    }
    return moves;
  }

  public void raiseLogStartOffset(long offset) {
    logStartOffset = offset;
    highWatermark = Math.max(highWatermark, offset);
    producers.settle(highWatermark);
  }

  /** Makes an empty segment at the log end offset the active one. */
  public void startSegment() {
    SegmentIndex index = SegmentIndex.empty(logEndOffset);
    segments.add(new Segment(new SegmentPaths(identity.folder(), logEndOffset), 0, index));
    tail = tailOf(index, -1);
  }

  private ActiveTail tailOf(SegmentIndex index, long firstTimestampMs) {
    return new ActiveTail(index, firstTimestampMs, shard.clock().wallMs(), jitterMs());
  }

  private long jitterMs() {
    long limit = Math.min(config.segments().jitterMs(), config.sealAfterMs());
    return limit <= 0 ? 0 : Math.floorMod(shard.randomness().nextLong(), limit);
  }
}
