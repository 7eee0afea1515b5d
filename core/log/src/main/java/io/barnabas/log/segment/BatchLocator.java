package io.barnabas.log.segment;

import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.TimestampedOffset;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds batches of a segment through its offset index. No checksum covers an index, so what it says
 * is held against the batch that should be there. Blocking.
 *
 * @param log the segment's file
 * @param limitBytes how much of it is there
 */
public record BatchLocator(Volume volume, SegmentPaths paths, VolumeFile log, long limitBytes) {
  private static final Logger LOG = LoggerFactory.getLogger(BatchLocator.class);

  /** Where a scan for an offset begins: at a batch that is not behind it, or at 0. */
  public long startFor(long offset, int maxEntries) throws IOException {
    int position =
        offset <= paths.baseOffset()
            ? 0
            : IndexFile.floorPosition(volume, paths, maxEntries, offset);
    if (position == 0) {
      return 0;
    }
    BatchScanner scanner = scannerAt(position);
    RecordBatch first = scanner.next();
    boolean isRight = first != null && first.baseOffset() <= offset && scanner.hasValidChecksum();
    return isRight ? position : astray(position, 0);
  }

  /** The header of the first batch that reaches an offset; null if there is none, or corrupt. */
  public @Nullable RecordBatch intactBatchAt(long offset, int maxEntries) throws IOException {
    BatchScanner scanner = new BatchScanner(log, startFor(offset, maxEntries), limitBytes);
    RecordBatch batch = scanner.next();
    while (batch != null && batch.lastOffset() < offset) {
      batch = scanner.next();
    }
    return batch != null && scanner.hasValidChecksum() ? batch : null;
  }

  /** Whether the batch that an entry of the time index names has another timestamp. */
  boolean contradicts(TimestampedOffset entry, int maxEntries) throws IOException {
    RecordBatch named = entry.offset() < 0 ? null : intactBatchAt(entry.offset(), maxEntries);
    return named != null && named.maxTimestamp() != entry.timestampMs();
  }

  /**
   * Where the batch of the last entry begins, 0 without entries, -1 if there is none. That it is a
   * batch shows when others follow it to the file's very end.
   */
  long lastBatch() throws IOException {
    int position = IndexFile.floorPosition(volume, paths, Integer.MAX_VALUE, Long.MAX_VALUE);
    boolean isRight = position == 0 || scannerAt(position).next() != null;
    return isRight ? position : astray(position, -1);
  }

  private BatchScanner scannerAt(int position) {
    boolean isInside = position > 0 && position < limitBytes;
    return new BatchScanner(log, isInside ? position : limitBytes, limitBytes);
  }

  private long astray(int position, long instead) {
    LOG.error("{} is corrupt: it leads to position {}", paths.offsetIndex(), position);
    return instead;
  }
}
