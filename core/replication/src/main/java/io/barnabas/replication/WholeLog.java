package io.barnabas.replication;

import io.barnabas.environment.Internal;
import io.barnabas.log.AppendResult;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.TimestampedOffset;
import io.barnabas.log.read.ReadResult;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;

/**
 * A partition's log as clients see it. This class serves one that is all on the local disk. With
 * tiered storage it begins below {@link PartitionLog#logStartOffset}. To be used on its shard.
 */
@Internal
public class WholeLog {
  private final PartitionLog local;
  private Runnable startWatcher = () -> {};

  public WholeLog(PartitionLog local) {
    this.local = local;
  }

  public final PartitionLog local() {
    return local;
  }

  /** The log start offset; a lower bound of it unless {@link #knowsStart}. */
  public long startOffset() {
    return local.logStartOffset();
  }

  final void watchStart(Runnable watcher) {
    startWatcher = watcher;
  }

  /** The start offset or the remote epochs have changed, and the local log does not tell. */
  protected final void onStartChanged() {
    startWatcher.run();
  }

  /** False until the bucket has told what lies below the local segments. */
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

  /** The offset behind the last tiered record, as far as known here; 0 if there is none. */
  public long tieredEndOffset() {
    return 0;
  }

  /** Only to be read. */
  public LeaderEpochs epochs() {
    return local.leaderEpochs();
  }

  /** Tells a producer where the whole log begins. */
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

  /** Leader epochs that begin no later than a given one, if the log has such. */
  final LeaderEpochs epochsSince(int epoch) {
    LeaderEpochs own = local.leaderEpochs();
    return own.latest().equals(OptionalInt.of(epoch)) || hasLocally(epoch) ? own : epochs();
  }

  /** Whether the end of a leader epoch can be told. */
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

  /** Reads at least one batch. Where the object store is slow, the result is empty. */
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
}
