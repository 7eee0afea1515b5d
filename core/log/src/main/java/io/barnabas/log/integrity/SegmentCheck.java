package io.barnabas.log.integrity;

import io.barnabas.environment.MemoryFile;
import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogState;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentInspection;
import io.barnabas.log.segment.SegmentPaths;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Verifies batches in a segment's file. The checksum of a batch covers neither its offset nor its
 * leader epoch, so those are held against its neighbours and the epoch checkpoint. Blocking.
 *
 * @param fileBytes how much of the file counts
 * @param isAllInFile false where the file may end within a batch, whose rest is in memory
 * @param endOffset all offsets of the segment are below it
 * @param epochs not changed any more; empty to leave epochs unchecked
 */
public record SegmentCheck(
    SegmentPaths paths, long fileBytes, boolean isAllInFile, long endOffset, LeaderEpochs epochs) {
  /**
   * Of a segment as it is now; on the log's shard. A write splits a batch only at a block's end.
   */
  public static SegmentCheck of(LogState state, Segment segment, LeaderEpochs epochs) {
    Segment next = state.segments().after(segment);
    return new SegmentCheck(
        segment.paths(),
        segment.fileBytes(),
        segment.pendingBytes() == 0 || segment.fileBytes() % Volume.BLOCK_BYTES != 0,
        next == null ? state.logEndOffset() : next.baseOffset(),
        epochs);
  }

  /**
   * How far the batches are intact.
   *
   * @param nextOffset after the last of them
   * @param corruption what is wrong at the position, null if nothing is
   */
  public record Result(long position, long nextOffset, @Nullable IOException corruption) {}

  /**
   * Verifies the batches that end by a position, and the first one in any case.
   *
   * @param firstOffset where the first one begins, unless compaction has left a gap
   */
  public Result run(VolumeFile log, long start, long end, long firstOffset) throws IOException {
    return run(log, null, start, end, firstOffset);
  }

  /**
   * @param held what memory has of the range, or null
   */
  Result run(VolumeFile log, @Nullable MemoryFile held, long start, long end, long firstOffset)
      throws IOException {
    BatchScanner scanner =
        BatchScanner.verifying(log, held, start, Math.min(fileBytes, log.size()));
    Result intact = new Result(start, firstOffset, null);
    Result confirmed = intact; // an offset behind a gap is confirmed by the batch that follows
    for (RecordBatch batch = scanner.next(); batch != null; batch = scanner.next()) {
      if (batch.baseOffset() < intact.nextOffset()) {
        return corruptAt(confirmed);
      }
      if (scanner.end() > end && scanner.position() > start) {
        return intact;
      }
      if (batch.lastOffset() >= endOffset || !scanner.hasValidChecksum()) {
        return corruptAt(intact);
      }
      if (contradicts(epochs, batch)) {
        return new Result(intact.position(), intact.nextOffset(), wrongEpoch(paths, batch));
      }
      Result next = new Result(scanner.end(), batch.nextOffset(), null);
      confirmed = batch.baseOffset() == intact.nextOffset() ? next : intact;
      intact = next;
    }
    boolean isAtEnd =
        scanner.end() >= Math.min(end, fileBytes)
            || (!isAllInFile && log.size() >= fileBytes && scanner.isCutOff());
    return isAtEnd ? intact : corruptAt(intact);
  }

  private Result corruptAt(Result intact) {
    return new Result(
        intact.position(),
        intact.nextOffset(),
        new DamagedSegmentException(paths.log(), intact.position(), intact.nextOffset()));
  }

  static boolean contradicts(LeaderEpochs epochs, RecordBatch batch) {
    int epoch = batch.partitionLeaderEpoch();
    return epoch != RecordBatch.NO_PARTITION_LEADER_EPOCH
        && epochs.epochAt(batch.lastOffset()).orElse(epoch) != epoch;
  }

  static MalformedFileException wrongEpoch(SegmentPaths paths, RecordBatch batch) {
    return new MalformedFileException(
        new Corruption.EpochMismatch(
            paths.baseOffset(),
            "%s: leader epoch %d at offset %d contradicts %s"
                .formatted(
                    paths.log(),
                    batch.partitionLeaderEpoch(),
                    batch.baseOffset(),
                    LeaderEpochs.FILE_NAME)));
  }

  /**
   * Checks that a sealed segment reaches the next one. Only Kafka's compaction leaves offsets out
   * there, and then the indexes do not name them.
   *
   * @param nextOffset after the segment's last batch
   * @param cleanedOffset up to where compaction may have been
   */
  public void requireNoGap(Volume volume, long nextOffset, long cleanedOffset) throws IOException {
    if (nextOffset < endOffset
        && (!wasCompacted(volume, cleanedOffset)
            || new SegmentInspection(volume, paths).lastIndexedOffset() >= nextOffset)) {
      throw new MalformedFileException(
          paths.log(),
          "offsets %d to %d are missing behind it".formatted(nextOffset, endOffset - 1));
    }
  }

  /** A follower copies a compacted log without the cleaner's checkpoint; then the batches tell. */
  private boolean wasCompacted(Volume volume, long cleanedOffset) throws IOException {
    return endOffset <= cleanedOffset
        || (cleanedOffset <= paths.baseOffset()
            && new SegmentInspection(volume, paths).skipsOffsets());
  }
}
