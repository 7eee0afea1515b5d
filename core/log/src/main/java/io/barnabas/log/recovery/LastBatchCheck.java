package io.barnabas.log.recovery;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.journal.RecoveredAppend;
import io.barnabas.log.segment.BatchLocator;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.log.segment.SegmentPaths;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.util.List;

/**
 * Holds the offset of a segment's last batch against the journal. No checksum covers it, and one
 * that is too high would have the replay skip acknowledged appends. Blocking.
 */
record LastBatchCheck(Volume volume, SegmentPaths paths, List<RecoveredAppend> appends) {
  void run(long validBytes, boolean isCompacted) throws IOException {
    if (appends.isEmpty() || validBytes == 0) {
      return;
    }
    try (VolumeFile log = volume.open(paths.log(), OpenMode.READ)) {
      long firstOffset = Math.max(paths.baseOffset(), appends.getFirst().span().baseOffset() - 1);
      long start =
          new BatchLocator(volume, paths, log, validBytes).startFor(firstOffset, Integer.MAX_VALUE);
      BatchScanner scanner = new BatchScanner(log, start, validBytes);
      long expected = start == 0 ? paths.baseOffset() : Long.MAX_VALUE;
      for (RecordBatch batch = scanner.next(); batch != null; batch = scanner.next()) {
        if (scanner.end() == validBytes
            && batch.baseOffset() > expected
            && isContradicted(batch, expected, isCompacted)) {
          throw new DamagedSegmentException(paths.log(), scanner.position(), expected);
        }
        expected = batch.nextOffset();
      }
    }
  }

  /** Whether the journal has this batch within the gap before it; any, if nothing compacts. */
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
