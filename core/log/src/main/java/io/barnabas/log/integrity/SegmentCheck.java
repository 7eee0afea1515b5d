package io.barnabas.log.integrity;

import io.barnabas.environment.MemoryFile;
import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.Corruption;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentInspection;
import io.barnabas.log.state.LogState;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the batches in a segment file. A batch's checksum covers neither its offset nor its
 * leader epoch, so these are checked against adjacent batches and the epoch checkpoint. Blocking.
 *
 * @param fileBytes the number of bytes of the file to consider
 * @param isAllInFile false if the file may end within a batch whose remainder is still in memory
 * @param endOffset the exclusive upper bound of the segment's offsets
 * @param epochs must not change afterwards; empty to skip the epoch check
 */
public record SegmentCheck(
    SegmentPaths paths, long fileBytes, boolean isAllInFile, long endOffset, LeaderEpochs epochs) {
  /**
   * Creates a check for the segment's current state. Call on the log's shard. The file can end
   * within a batch only at a block boundary.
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
   * @param nextOffset the offset after the last intact batch
   * @param corruption the corruption at {@code position}, or null if there is none
   */
  public record Result(long position, long nextOffset, @Nullable IOException corruption) {}

  /**
   * Verifies the batches that end at or before {@code end}, and always the first batch.
   *
   * @param firstOffset the expected base offset of the first batch, unless compaction has left a
   *     gap
   */
  public Result run(VolumeFile log, long start, long end, long firstOffset) throws IOException {
    return run(log, null, start, end, firstOffset);
  }

  /**
   * Verifies a range that may be partly in memory.
   *
   * @param held the part of the range that is in memory, or null
   */
  Result run(VolumeFile log, @Nullable MemoryFile held, long start, long end, long firstOffset)
      throws IOException {
    BatchScanner scanner =
        BatchScanner.verifying(log, held, start, Math.min(fileBytes, log.size()));
    Result intact = new Result(start, firstOffset, null);
    Result confirmed = intact; // an offset after a gap is only confirmed by the next batch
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
   * Checks that no offsets are missing between a sealed segment and the next. Only Kafka's
   * compaction leaves such a gap, and then the indexes have no entry in the gap.
   *
   * @param nextOffset the offset after the segment's last batch
   * @param cleanedOffset the offset up to which the log may have been compacted
   */
  public void requireNoGap(Volume volume, long nextOffset, long cleanedOffset) throws IOException {
    if (nextOffset < endOffset
        && (!wasCompacted(volume, cleanedOffset)
            || new SegmentInspection(volume, paths).lastIndexedOffset() >= nextOffset)) {
      throw new MalformedFileException(
          paths.log(),
          "offsets %d to %d are missing after this segment".formatted(nextOffset, endOffset - 1));
    }
  }

  /**
   * Also looks for gaps between batches, because a follower replicates a compacted log without the
   * cleaner's checkpoint.
   */
  private boolean wasCompacted(Volume volume, long cleanedOffset) throws IOException {
    SegmentInspection segment = new SegmentInspection(volume, paths);
    return endOffset <= cleanedOffset
        // The cleaner's placeholder inherits the gap after the segments that it replaced.
        || (fileBytes == RecordBatch.HEADER_BYTES && !segment.hasRecords())
        || (cleanedOffset <= segment.firstOffset() && segment.skipsOffsets());
  }
}
