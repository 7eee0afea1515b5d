package io.barnabas.log.partition;

import io.barnabas.environment.DiskUse;
import io.barnabas.environment.FileSlice;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Stages;
import io.barnabas.log.FileChange;
import io.barnabas.log.read.ReadResult;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;

/**
 * Lets the copying of a whole log give way to producers on the same disk. Confined to the log's
 * shard.
 */
public record BackgroundCopy(PartitionLog log) {
  /** Sets whether large appends are a rebuild's, which wait for a turn unless it is urgent. */
  public void rebuild(boolean isRebuilding, boolean isUrgent) {
    log.state().rebuild(isRebuilding, isUrgent);
  }

  /** Reads batches for a move. What is not in memory is loaded in a turn of the scheduler. */
  public CompletionStage<ByteBuffer> readToMove(long offset, int maxBytes, long upperBoundOffset) {
    return log.read(offset, maxBytes, upperBoundOffset, true)
        .thenCompose(read -> Stages.settled(load(read)).thenCompose(_ -> log.bytesOf(read)));
  }

  private CompletionStage<?> load(ReadResult read) {
    if (read.check() != null) {
      read.check().withoutReadAhead();
    }
    if (!(read.data() instanceof Outbound.FileBytes(FileSlice slice))
        || slice.file().isInMemory(slice.position(), slice.sizeBytes())) {
      return Stages.done();
    }
    FileChange load = _ -> slice.file().load(slice.position(), slice.sizeBytes());
    return log.state()
        .shard()
        .disk()
        .of(log.identity().directory())
        .lane(DiskUse.MOVE, log.topicPartition().hashCode())
        .submit(FileChange.work(load));
  }

  /** Writes back the bytes that a move has just appended. */
  public CompletionStage<Void> writeBackMoved(long sizeBytes) {
    return log.life().ask(parts -> parts.flusher().writeBackEnd(DiskUse.MOVE, sizeBytes));
  }
}
