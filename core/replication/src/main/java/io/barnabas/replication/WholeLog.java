package io.barnabas.replication;

import io.barnabas.log.AppendResult;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.TimestampedOffset;
import io.barnabas.log.partition.LocalTier;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.read.ReadResult;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;

/**
 * A partition's log as clients see it, which with tiered storage starts below {@link
 * PartitionLog#logStartOffset}. This base class serves a log that is entirely local. Confined to
 * the log's shard.
 */
public class WholeLog {
  private final PartitionLog local;
  private Runnable startWatcher = () -> {};

  public WholeLog(PartitionLog local) {
    this.local = local;
  }

  public final PartitionLog local() {
    return local;
  }

  /** The log start offset, or only a lower bound while {@link #knowsStart} is false. */
  public long startOffset() {
    return local.logStartOffset();
  }

  final void watchStart(Runnable watcher) {
    startWatcher = watcher;
  }

  /** Signals a change of the start offset or remote epochs that the local log does not report. */
  protected final void onStartChanged() {
    startWatcher.run();
  }

  /** False until the metadata of the offsets below the local log has been read from the bucket. */
  public boolean knowsStart() {
    return true;
  }

  /** Whether an offset is in the log, but not on this disk. */
  public final boolean isRemote(long offset) {
    return offset < local.logStartOffset() && offset >= startOffset();
  }

  public boolean isTiered() {
    return false;
  }

  /** The offset after the last tiered record that this replica knows of; 0 if there is none. */
  public long tieredEndOffset() {
    return 0;
  }

  /** The leader epochs of the whole log. Callers must not modify them. */
  public LeaderEpochs epochs() {
    return local.leaderEpochs();
  }

  /** Puts the whole log's start offset, instead of the local one, into an append result. */
  final AppendResult withStart(AppendResult result) {
    return result.logStartOffset() <= startOffset()
        ? result
        : new AppendResult(
            result.baseOffset(),
            result.lastOffset(),
            result.logAppendTimeMs(),
            startOffset(),
            result.duplicate());
  }

  /** Leader epochs that reach back to the given epoch. Includes remote epochs only if needed. */
  final LeaderEpochs epochsSince(int epoch) {
    LeaderEpochs own = local.leaderEpochs();
    return own.latest().equals(OptionalInt.of(epoch)) || hasLocally(epoch) ? own : epochs();
  }

  /** Whether the end offset of a leader epoch is known. */
  final boolean knowsEndOf(int epoch) {
    return knowsStart() || hasLocally(epoch);
  }

  private boolean hasLocally(int epoch) {
    return local.leaderEpochs().epochAt(local.logStartOffset()).orElse(Integer.MAX_VALUE) <= epoch;
  }

  /** The leader epoch of the last record, -1 if there is none. */
  final int lastEpoch() {
    return local.leaderEpochs().latest().orElseGet(() -> epochs().latest().orElse(-1));
  }

  /** An offset with its leader epoch. */
  public final TimestampedOffset at(long offset) {
    return new TimestampedOffset(-1, offset, epochs().epochAt(offset).orElse(-1));
  }

  /** Reads at least one batch, or returns an empty result if the object store is slow. */
  public CompletionStage<ReadResult> read(long offset, int maxBytes, Reading reading, long bound) {
    return switch (reading) {
      case AS_STORED -> local.read(offset, maxBytes, bound, true);
      case COMMITTED -> local.readStable(offset, maxBytes);
    };
  }

  public CompletionStage<Optional<TimestampedOffset>> offsetForTimestamp(long timestampMs) {
    return local.offsetForTimestamp(timestampMs);
  }

  public CompletionStage<Optional<TimestampedOffset>> offsetOfMaxTimestamp() {
    return local.offsetOfMaxTimestamp();
  }

  /** Raises the log start offset. It needs no object store. */
  public CompletionStage<Void> deleteRecordsBefore(long offset) {
    return local.deleteRecordsBefore(offset);
  }

  /** The periodic retention check. */
  public CompletionStage<Void> deleteOldSegments() {
    return local.deleteOldSegments();
  }

  /** The size limit of the local log; -1 for none. */
  public long localLimitBytes() {
    return local.config().retention().bytes();
  }

  /** The offset below which local segments can go at once, because the bucket has them. */
  public long offloadableOffset() {
    return 0;
  }

  /**
   * Has a tiered log drop its local segments below an offset as soon as the bucket has them,
   * whatever its local retention.
   */
  public void offloadBelow(long offset) {}

  /** Deletes the committed segments below an offset, whatever the topic's retention. */
  public CompletionStage<Void> deleteSegmentsBelow(long offset, String reason) {
    return new LocalTier(local).deleteSegmentsBelow(offset, reason);
  }
}
