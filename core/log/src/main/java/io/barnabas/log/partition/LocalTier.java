package io.barnabas.log.partition;

import io.barnabas.environment.DiskUse;
import io.barnabas.environment.DiskWork;
import io.barnabas.environment.FileSlice;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.folder.FolderOwner;
import io.barnabas.log.integrity.ReadCheck;
import io.barnabas.log.read.ReadResult;
import io.barnabas.log.retention.LogRetention;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.state.LogLanes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The operations that tiered storage needs on the local log. Confined to the log's shard. */
public record LocalTier(PartitionLog log) {
  /** The file in a partition's folder that describes the log below the local log start offset. */
  public static final String CHECKPOINT_FILE = "remote-log-checkpoint";

  /**
   * A flag in a partition's folder: the local log was seen to hold its whole local retention. A
   * seed starts a new folder.
   */
  public static final String COMPLETE_FLAG = "local-retention-complete";

  /** The end offset of the committed segments that exceed an age or size limit; -1 is no limit. */
  public CompletionStage<Long> endOfExpired(long ms, long bytes) {
    return new LogRetention(log.state(), lanes().read())
        .newStartOffset(new LogConfig.Retention(ms, bytes, false))
        .thenApply(end -> end.orElse(0));
  }

  /** Like {@link #endOfExpired}, for the local retention limits of a tiered topic. */
  public CompletionStage<Long> endOfOffloadable(long ms, long bytes) {
    return new LogRetention(log.state(), lanes().read())
        .newLocalStartOffset(new LogConfig.Retention(ms, bytes, false))
        .thenApply(end -> end.orElse(0));
  }

  /** Runs work whose segment deletions ignore {@code file.delete.delay.ms}. */
  public CompletionStage<Void> withoutDeleteDelay(Supplier<CompletionStage<Void>> work) {
    log.skipDeleteDelay(true);
    return Stages.attempt(work).whenComplete((_, _) -> log.skipDeleteDelay(false));
  }

  /** Deletes the committed segments that lie wholly below an offset, the active one too. */
  public CompletionStage<Void> deleteSegmentsBelow(long offset, String reason) {
    long end = Math.min(offset, log.highWatermark());
    return ifAvailable(
        () ->
            log.deleteOldSegments(
                end == log.logEndOffset() ? end : log.segments().floor(end).baseOffset(), reason));
  }

  /** Estimates the size of an offset range, assuming equally sized records within a segment. */
  public long estimateBytes(long fromOffset, long toOffset) {
    long bytes = 0;
    long end = log.logEndOffset();
    for (Segment segment : log.segments().all().reversed()) {
      long offsets = Math.min(end, toOffset) - Math.max(segment.baseOffset(), fromOffset);
      bytes += offsets <= 0 ? 0 : segment.sizeBytes() * offsets / (end - segment.baseOffset());
      end = segment.baseOffset();
      if (end <= fromOffset) {
        break;
      }
    }
    return bytes;
  }

  /** Limits compaction runs that are planned from now on to offsets below this one. */
  public void cleanUpTo(long offset) {
    log.state().limitCleaning(offset);
  }

  /** Runs disk work in the log's folder, ordered before any later move or deletion of the log. */
  public <T> CompletionStage<T> inFolder(DiskWork<T> work) {
    return ifAvailable(() -> lanes().flush().submit(work));
  }

  /**
   * Recreates the folder of a deleted log, so that the log starts at the offset with the given
   * producer snapshot.
   */
  public CompletionStage<Void> prepareFolder(long offset, ByteBuffer producers) {
    FileChange seed = volume -> seed(volume, log.identity(), offset, producers, _ -> {});
    return lanes().flush().submit(FileChange.work(seed)).thenAccept(_ -> {});
  }

  /** Creates a log's folder. The segment is written last, as it sets the start offset. Blocking. */
  public static void seed(
      Volume volume, LogIdentity log, long offset, ByteBuffer producers, FileChange otherFiles)
      throws IOException {
    SegmentPaths first = new SegmentPaths(log.folder(), offset);
    new FolderOwner(volume, log).createDurably();
    volume.replace(first.producerSnapshot(), producers.duplicate());
    otherFiles.make(volume);
    volume.replace(first.log(), ByteBuffer.allocate(0));
  }

  /** The producer snapshot as of a written offset at which a batch begins. */
  public CompletionStage<ByteBuffer> producersAt(long offset) {
    Path folder = log.identity().folder();
    return (offset <= log.recoveryPoint()
            ? CompletableFuture.<Void>completedStage(null)
            : log.flush())
        .thenCompose(_ -> lane(DiskUse.UPLOAD).submit(new ProducersAt(folder, offset)));
  }

  /** Loads a read's batches into the heap. Corruption is reported to the log's owner. */
  public CompletionStage<ByteBuffer> load(ReadResult read) {
    if (!(read.data() instanceof Outbound.FileBytes(FileSlice slice))) {
      return CompletableFuture.completedStage(((Outbound.Bytes) read.data()).buffer());
    }
    boolean isWarm = slice.file().isInMemory(slice.position(), slice.sizeBytes());
    Lane lane = lane(isWarm ? DiskUse.COMPUTE : DiskUse.UPLOAD);
    ReadCheck check = read.check();
    return (check == null
            ? CompletableFuture.completedStage(slice)
            : check.withoutReadAhead().verify(lane, slice))
        .thenCompose(intact -> lane(DiskUse.COMPUTE).submit(_ -> intact.load()));
  }

  /** The lane for disk work that must not delay appends. */
  public Lane lane(DiskUse use) {
    return log.state()
        .shard()
        .disk()
        .of(log.identity().directory())
        .lane(use, log.topicPartition().hashCode());
  }

  private LogLanes lanes() {
    return LogLanes.of(log.state().shard(), log.identity());
  }

  private <T> CompletionStage<T> ifAvailable(Supplier<CompletionStage<T>> work) {
    return log.unavailable().map(CompletableFuture::<T>failedStage).orElseGet(work);
  }
}
