package io.barnabas.log.read;

import io.barnabas.environment.FileCache;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.log.segment.BatchLocator;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.log.segment.IndexFile;
import io.barnabas.log.segment.OffsetIndex;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentIndex;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A question to the files of one segment: where is what a reader wants?
 *
 * @param fileBytes how much of the file counts; what is still in memory lies behind it
 * @param isAllInFile whether nothing of the segment is in memory only
 * @param indexPosition where the scan for the offset begins, if memory told, else {@link
 *     OffsetIndex#ASK_FILE}
 * @param maxIndexEntries how much of the index file counts
 * @param belowBound all batches before this position are below the request's upper bound
 * @param wantsIndex whether the index file is to stay open for {@link CachedLookup}
 */
record SegmentLookup(
    SegmentPaths paths,
    long fileBytes,
    boolean isAllInFile,
    int indexPosition,
    int maxIndexEntries,
    int belowBound,
    boolean wantsIndex,
    ReadRequest request) {

  private static final Logger LOG = LoggerFactory.getLogger(SegmentLookup.class);

  /**
   * What was found.
   *
   * @param file the log file, of which the receiver owns a reference
   * @param span null when the segment holds nothing at or after the offset
   * @param index the offset index's file, likewise owned; null unless it is worth keeping open
   */
  record Answer(
      VolumeFile file,
      @Nullable SegmentSpan span,
      boolean isVerified,
      @Nullable VolumeFile index,
      boolean isIndexCorrupt) {}

  static SegmentLookup of(Segment segment, ReadRequest request) {
    SegmentIndex index = segment.index();
    return new SegmentLookup(
        segment.paths(),
        segment.fileBytes(),
        segment.fileBytes() == segment.writtenBytes(),
        index == null ? OffsetIndex.ASK_FILE : index.offsets().floorPosition(request.offset()),
        index == null ? Integer.MAX_VALUE : index.offsets().fileEntries(),
        index == null || request.upperBoundOffset() == Long.MAX_VALUE
            ? 0
            : index.offsets().floorPosition(request.upperBoundOffset() - 1),
        segment.indexFile() == null && request.maxBytes() >= FileCache.MIN_VERIFIED_BYTES,
        request);
  }

  /**
   * Blocking.
   *
   * @param file a reference to the log file that this takes over; null unless that is open
   */
  Answer run(Volume volume, @Nullable VolumeFile file) throws IOException {
    try {
      return openAndFind(volume, file);
    } catch (NoSuchFileException e) {
      throw MissingSegments.explain(volume, paths, e);
    }
  }

  private Answer openAndFind(Volume volume, @Nullable VolumeFile file) throws IOException {
    VolumeFile opened = file != null ? file : volume.open(paths.log(), OpenMode.READ);
    try {
      long from = indexPosition == OffsetIndex.ASK_FILE ? askIndex(volume) : indexPosition;
      SegmentSpan cached = new CachedLookup(this, opened).findFrom(from);
      if (cached != null) {
        boolean keepsIndex = wantsIndex && indexPosition == OffsetIndex.ASK_FILE;
        return new Answer(opened, cached, true, keepsIndex ? openIndex(volume) : null, false);
      }
      opened.cache().beforeRead(Math.max(0, from));
      return find(volume, opened, from);
    } catch (IOException | RuntimeException e) {
      opened.close();
      throw e;
    }
  }

  /** -1 if a sealed segment has lost its index, which is then rebuilt like a corrupt one. */
  private int askIndex(Volume volume) throws IOException {
    try {
      return IndexFile.floorPosition(volume, paths, maxIndexEntries, request.offset());
    } catch (NoSuchFileException e) {
      if (maxIndexEntries < Integer.MAX_VALUE || !volume.exists(paths.log())) {
        throw e;
      }
      return -1;
    }
  }

  private VolumeFile openIndex(Volume volume) throws IOException {
    return volume.open(paths.offsetIndex(), OpenMode.READ);
  }

  private Answer find(Volume volume, VolumeFile log, long from) throws IOException {
    boolean isFromFile = indexPosition == OffsetIndex.ASK_FILE;
    boolean isInside = !isFromFile || (from >= 0 && from < fileBytes);
    BatchScanner scanner = new BatchScanner(log, isInside ? from : 0, fileBytes);
    RecordBatch first = scanHolding(scanner, request.offset());
    boolean isAstray = isFromFile && from > 0 && isInside && isAstray(first, scanner, from);
    if (isAstray) {
      LOG.error("{} is corrupt: it leads to position {}", paths.offsetIndex(), from);
      scanner = new BatchScanner(log, 0, fileBytes);
      first = scanHolding(scanner, request.offset());
    }
    if (first == null) {
      requireAllSeen(scanner);
    } else if (first.baseOffset() > request.offset() && !first.isLegacy()) {
      requireTrueGap(volume, log, from, scanner.end());
    }
    SegmentSpan span = first == null ? null : spanFrom(first, scanner);
    return new Answer(log, span, false, null, isAstray || (!isInside && from != 0));
  }

  private SegmentSpan spanFrom(RecordBatch first, BatchScanner scanner) throws IOException {
    if (first.lastOffset() >= request.upperBoundOffset()) {
      return new SegmentSpan(scanner.position(), 0, scanner.position());
    }
    return new SegmentSpan(scanner.position(), first.sizeBytes(), end(scanner.position(), scanner));
  }

  /** A batch with a corrupt offset looks like a gap too: the reader would skip its records. */
  private void requireTrueGap(Volume volume, VolumeFile log, long from, long end)
      throws IOException {
    RecordBatch passed =
        from > 0 && from < end ? new BatchScanner(log, from, fileBytes).next() : null;
    long start =
        passed == null
            ? 0
            : new BatchLocator(volume, paths, log, fileBytes)
                .startFor(Math.min(request.offset(), passed.baseOffset()) - 1, maxIndexEntries);
    BatchScanner scanner = new BatchScanner(log, start, fileBytes);
    long nextOffset = paths.baseOffset();
    for (RecordBatch batch = scanner.next();
        batch != null && scanner.position() <= end;
        batch = scanner.next()) {
      boolean isPassed = scanner.position() >= from && scanner.end() < end;
      if (batch.baseOffset() < nextOffset || (isPassed && !scanner.hasValidChecksum())) {
        throw new DamagedSegmentException(paths.log(), scanner.position(), request.offset());
      }
      nextOffset = batch.nextOffset();
    }
  }

  /**
   * Whether an index has led to where no batch begins, which may look like one, or behind the batch
   * that is wanted: an entry is found only when its batch ends at the offset at the latest.
   */
  private boolean isAstray(@Nullable RecordBatch found, BatchScanner scanner, long from)
      throws IOException {
    return found == null
        ? scanner.end() == from || !isAllSeen(scanner)
        : scanner.position() == from && found.baseOffset() > request.offset();
  }

  /**
   * What goes from memory to the file goes in whole blocks: then its end may be the first part of a
   * batch.
   */
  private boolean isAllSeen(BatchScanner scanner) throws IOException {
    return scanner.end() >= fileBytes || (!isAllInFile && scanner.isCutOff());
  }

  /** Going on in the next segment would leave out what lies behind the damage. */
  private void requireAllSeen(BatchScanner scanner) throws IOException {
    if (!isAllSeen(scanner)) {

      throw new DamagedSegmentException(paths.log(), scanner.end(), request.offset());
    }
  }

  /** Scans no further for the upper bound than the reader wants bytes. */
  long end(long start, BatchScanner scanner) throws IOException {
    if (request.upperBoundOffset() == Long.MAX_VALUE) {
      return fileBytes;
    }
    if (belowBound - start >= request.maxBytes() && belowBound >= scanner.end()) {
      return Math.min(belowBound, fileBytes);
    }
    long end = scanner.end();
    while (end - start < request.maxBytes()) {
      RecordBatch batch = scanner.next();
      if (batch == null || batch.lastOffset() >= request.upperBoundOffset()) {
        break;
      }
      end = scanner.end();
    }
    return end;
  }

  /** Moves to the first batch that ends at or after an offset. */
  static @Nullable RecordBatch scanHolding(BatchScanner scanner, long offset) throws IOException {
    RecordBatch batch = scanner.next();
    while (batch != null && batch.lastOffset() < offset) {
      batch = scanner.next();
    }
    return batch;
  }
}
