package io.barnabas.broker.partition;

import io.barnabas.environment.Shard;
import io.barnabas.log.DataLoss;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.integrity.EpochCheckpoint;
import io.barnabas.log.write.ShardJournal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Locates a partition's log, with what its log directory remembers of it.
 *
 * @param highWatermark up to where it was known to be committed
 * @param loss what the start has found that may have cost the log its end
 */
public record PartitionPlace(
    LogIdentity identity, StartPoint start, long highWatermark, DataLoss loss) {
  public PartitionPlace(LogIdentity identity, StartPoint start, long highWatermark) {
    this(identity, start, highWatermark, DataLoss.NONE);
  }

  /** The place of a partition that was never here. */
  public static PartitionPlace fresh(LogIdentity identity) {
    return new PartitionPlace(identity, StartPoint.UNKNOWN, 0);
  }

  public PartitionPlace with(DataLoss found) {
    return new PartitionPlace(identity, start, highWatermark, loss.or(found));
  }

  /** See {@link EpochCheckpoint#confirm}. */
  CompletionStage<StartPoint> confirmedStart(Shard shard) {
    return start.logStartOffset() == 0
        ? CompletableFuture.completedStage(start)
        : shard
            .disk()
            .lane(identity.topicPartition().hashCode())
            .submit(volume -> new EpochCheckpoint(volume, identity.folder()).confirm(start));
  }

  /** The epochs of a log that does not open; none if their file can't be read either. */
  CompletionStage<LeaderEpochs> readEpochs(Shard shard) {
    return shard
        .disk()
        .lane(identity.topicPartition().hashCode())
        .submit(volume -> new EpochCheckpoint(volume, identity.folder()).read())
        .exceptionally(_ -> new LeaderEpochs());
  }

  /** How far the log reached, for all that checkpoints and journal tell. */
  long knownEndOffset(@Nullable ShardJournal journal) {
    return Math.max(
        Math.max(start.recoveryPoint(), highWatermark),
        ShardJournal.recovered(journal, identity, start).endOffset());
  }
}
