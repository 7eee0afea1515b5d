package io.barnabas.log.write;

import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentContent;
import io.barnabas.log.segment.SegmentInspection;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The flush of one segment. Created on the log's shard; its methods do blocking I/O. */
final class SegmentSync {
  private final SegmentPaths paths;
  private final @Nullable VolumeFile file;
  private final Runnable onEnd;
  private final boolean hasAborted;
  private final long fileBytes;
  private final long endOffset;

  /**
   * @param endOffset the next segment's base offset; {@link Long#MAX_VALUE} if there is none
   */
  SegmentSync(Segment segment, long endOffset) {
    VolumeFile written = segment.takeUnsynced();
    VolumeFile open = segment.file();
    this.file = written != null || open == null ? written : open.retain();
    this.onEnd = written == null ? () -> {} : segment::noteSyncEnded;
    this.paths = segment.paths();
    this.hasAborted = segment.aborted().size() > 0;
    this.fileBytes = segment.fileBytes();
    this.endOffset = endOffset;
  }

  long baseOffset() {
    return paths.baseOffset();
  }

  long endOffset() {
    return endOffset;
  }

  /** The segment's files other than the log file. */
  List<Path> otherFiles(boolean withSnapshot) {
    List<Path> files = new ArrayList<>(List.of(paths.offsetIndex(), paths.timeIndex()));
    if (hasAborted) {
      files.addAll(List.of(paths.transactionIndex(), paths.transactionChecksum()));
    }
    if (withSnapshot) {
      files.add(paths.producerSnapshot());
    }
    return files;
  }

  /**
   * Syncs the log file. Returns false if its descriptor was closed since the write, in which case a
   * write-back error may have gone unreported.
   */
  boolean syncLog(Volume volume) throws IOException {

    if (file == null) {
      Flusher.sync(volume, paths.log());
      return true;
    }
    file.sync();
    return file.hasStayedOpen();
  }

  /**
   * Reads the batches back to detect a lost write. Linux drops a write-back error only together
   * with the file's cached pages, so the read then sees what is on disk.
   */
  void readBack(Volume volume, long fromOffset, long toOffset) throws IOException {
    try {
      SegmentContent found =
          new SegmentInspection(volume, paths)
              .checking(Integer.MAX_VALUE, toOffset, new LeaderEpochs(), fromOffset);
      if (found.validBytes() < fileBytes && found.nextOffset() < toOffset) {
        throw new IOException(paths.log() + " has lost a write at position " + found.validBytes());
      }
    } catch (NoSuchFileException e) {
      // The segment is empty, or retention has deleted it.
    }
  }

  void close() {
    Segment.close(file);
    onEnd.run();
  }
}
