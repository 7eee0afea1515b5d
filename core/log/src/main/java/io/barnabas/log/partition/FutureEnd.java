package io.barnabas.log.partition;

import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.StartPoint;
import io.barnabas.log.folder.FolderEnd;
import io.barnabas.log.integrity.MissingSegments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Gives the copy of a log what its batches don't tell: producers that wrote what is deleted by now,
 * leader epochs likewise, and the end of a log whose last batches are gone. Both logs are closed.
 *
 * @param endOffset the log end offset of the source
 */
public record FutureEnd(LogIdentity source, LogIdentity copy, long endOffset)
    implements DiskWork<Boolean> {
  /**
   * Closes a log and its copy, which must have all of its batches, and does this work. Completes
   * with from where the copy is to be opened. After a failure the log may have been closed or not.
   *
   * @param cleanedOffset up to where the log was compacted when copying began
   */
  public static CompletionStage<StartPoint> close(
      Shard shard, PartitionLog source, PartitionLog copy, long cleanedOffset) {
    long startOffset = source.logStartOffset();
    FutureEnd end = new FutureEnd(source.identity(), copy.identity(), source.logEndOffset());
    return source
        .closeWhole()
        .thenCompose(_ -> copy.close())
        .thenCompose(_ -> shard.disk().runApart(shard, end))
        .thenApply(_ -> new StartPoint(startOffset, end.endOffset(), cleanedOffset, true));
  }

  @Override
  public Boolean run(Volume volume) throws IOException {
    SegmentPaths end = new SegmentPaths(source.folder(), endOffset);
    SegmentPaths copiedEnd = new SegmentPaths(copy.folder(), endOffset);
    copyIfThere(volume, end.producerSnapshot(), copiedEnd.producerSnapshot());
    for (String name :
        List.of(
            LeaderEpochs.FILE_NAME,
            LocalTier.CHECKPOINT_FILE,
            LocalTier.COMPLETE_FLAG,
            MissingSegments.FILE_NAME)) {
      copyIfThere(volume, source.folder().resolve(name), copy.folder().resolve(name));
    }
    if (endsBefore(volume)) {
      volume.open(copiedEnd.log(), OpenMode.WRITE).close();
    }
    volume.syncDirectory(copy.folder());
    volume.syncDirectory(copy.directory());
    return true;
  }

  private static void copyIfThere(Volume volume, Path from, Path to) throws IOException {
    if (volume.exists(from)) {
      volume.replace(to, volume.readFully(from));
    }
  }

  /** The source ends with an empty segment, which alone tells where. */
  private boolean endsBefore(Volume volume) throws IOException {
    FolderEnd sourceEnd = FolderEnd.of(volume, source.folder());
    boolean isEmptyAtEnd = sourceEnd.equals(new FolderEnd(endOffset, 0));
    return isEmptyAtEnd && FolderEnd.of(volume, copy.folder()).compareTo(sourceEnd) < 0;
  }
}
