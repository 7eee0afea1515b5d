package io.barnabas.log.recovery;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.journal.RecoveredAppend;
import io.barnabas.log.journal.RecoveredLog;
import io.barnabas.log.segment.BatchLocator;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Checks the offset of a log's last batch, which no checksum covers, against the journal and the
 * last known log end. An offset that is too high would make the replay skip acknowledged appends,
 * and followers replicate the batch twice. Blocking.
 *
 * @param paths the files of the last segment
 * @param knownEnd the recovery point or a later snapshot's offset. This is a former log end offset
 *     or, after a flush, the offset of the last record
 */
public record LastBatchCheck(
    Volume volume, SegmentPaths paths, List<RecoveredAppend> appends, long knownEnd) {

  public LastBatchCheck {
    knownEnd = Math.max(knownEnd, RecoveredLog.syncedOffset(appends));
  }

  /**
   * A batch whose offset is too high.
   *
   * @param offset the end offset of the preceding batch
   */
  public record Misplaced(long position, long offset) {}

  /** Checks the batch that ends at {@code validBytes}. */
  public Optional<Misplaced> find(long validBytes, boolean isCompacted) throws IOException {
    if (validBytes == 0) {
      return Optional.empty();
    }
    try (VolumeFile log = volume.open(paths.log(), OpenMode.READ)) {
      long start = start(log, validBytes);
      BatchScanner scanner = new BatchScanner(log, start, validBytes);
      long expected = start == 0 ? paths.baseOffset() : Long.MAX_VALUE;
      for (RecordBatch batch = scanner.next(); batch != null; batch = scanner.next()) {
        if (scanner.end() == validBytes
            && batch.baseOffset() > expected
            && (hasEndedWith(batch, expected, isCompacted)
                || isContradicted(batch, expected, isCompacted))) {
          return Optional.of(new Misplaced(scanner.position(), expected));
        }
        expected = batch.nextOffset();
      }
      return Optional.empty();
    }
  }

  /** A scan position before the last batch, even if that batch has its own index entry. */
  private long start(VolumeFile log, long validBytes) throws IOException {
    long offset = knownEnd > paths.baseOffset() ? knownEnd - 2 : Long.MAX_VALUE;
    if (!appends.isEmpty()) {
      offset = Math.min(offset, appends.getFirst().span().baseOffset() - 1);
    }
    return volume.exists(paths.offsetIndex())
        ? new BatchLocator(volume, paths, log, validBytes)
            .startFor(Math.max(paths.baseOffset(), offset), Integer.MAX_VALUE)
        : 0;
  }

  /**
   * Whether the known end shows that the last batch belongs at the start of the gap before it. A
   * log never ends within a gap, but a compacted log may have ended at the gap's start, or at the
   * batch's stored offset. Legacy batches are skipped, because they store only their last offset.
   */
  private boolean hasEndedWith(RecordBatch last, long gapOffset, boolean isCompacted) {
    long lastOffset = gapOffset + last.lastOffsetDelta();
    return !last.isLegacy()
        && !(isCompacted && knownEnd == last.lastOffset())
        && knownEnd > (isCompacted ? gapOffset : 0)
        && (knownEnd == lastOffset || knownEnd == lastOffset + 1);
  }

  /**
   * Whether the journal has this batch at an offset in the gap before it. If the log is not
   * compacted, any journaled batch in the gap counts.
   */
  private boolean isContradicted(RecordBatch last, long gapOffset, boolean isCompacted)
      throws IOException {
    for (RecoveredAppend append : appends) {
      if (append.span().nextOffset() > gapOffset
          && append.span().baseOffset() < last.baseOffset()) {
        try (VolumeFile journal = volume.open(append.file(), OpenMode.READ)) {
          BatchScanner scanner =
              new BatchScanner(journal, append.position(), append.position() + append.sizeBytes());
          for (RecordBatch batch = scanner.next();
              batch != null && batch.nextOffset() <= append.span().nextOffset();
              batch = scanner.next()) {
            if (batch.baseOffset() >= gapOffset
                && batch.baseOffset() < last.baseOffset()
                && (!isCompacted || batch.crc() == last.crc())) {
              return true;
            }
          }
        }
      }
    }
    return false;
  }
}
