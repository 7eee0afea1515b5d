package io.barnabas.log.read;

import io.barnabas.environment.FileCache;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.IndexFile;
import io.barnabas.log.segment.OffsetIndex;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Serves an offset lookup from verified pages in the page cache. This needs no disk I/O and no
 * further verification, so it can run on a shard. Unusual cases fall back to {@link SegmentLookup}.
 */
record CachedLookup(SegmentLookup question, VolumeFile log) {
  /** An allowance for the batches between an index entry and the requested batch. */
  private static final int LEAD_BYTES = 64 << 10;

  /**
   * Returns null if the page cache cannot serve the lookup. Never waits for a descriptor.
   *
   * @param index the offset index file, or null if it is not open
   */
  @Nullable SegmentSpan find(@Nullable VolumeFile index) {
    try {
      long from = question.indexPosition();
      if (from == OffsetIndex.ASK_FILE && index != null) {
        try (var _ = index.pin()) {
          from =
              IndexFile.cachedFloorPosition(
                  index, question.paths(), question.maxIndexEntries(), question.request().offset());
        }
      }
      if (log.cache().verifiedEnd(from) == from) {
        return null;
      }
      try (var _ = log.pin()) {
        return findFrom(from);
      }
    } catch (IOException e) {
      return null;
    }
  }

  @Nullable SegmentSpan findFrom(long from) throws IOException {
    ReadRequest request = question.request();
    FileCache cache = log.cache();
    long wantedEnd = from + 2L * request.maxBytes() + LEAD_BYTES;
    long limit = Math.min(Math.min(wantedEnd, question.fileBytes()), cache.verifiedEnd(from));
    if (from < 0 || !cache.isVerified(from, limit)) {
      return null;
    }
    BatchScanner scanner = new BatchScanner(log, from, limit);
    RecordBatch first = SegmentLookup.scanHolding(scanner, request.offset());
    if (first == null
        || first.baseOffset() > request.offset()
        || first.lastOffset() >= request.upperBoundOffset()) {
      return null;
    }
    long start = scanner.position();
    int firstBytes = first.sizeBytes();
    return Math.min(start + request.maxBytes(), question.fileBytes()) > limit
        ? null
        : new SegmentSpan(start, firstBytes, question.end(start, scanner)).endingBy(limit);
  }
}
