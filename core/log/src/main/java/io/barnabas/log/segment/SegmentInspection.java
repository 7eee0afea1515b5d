package io.barnabas.log.segment;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.TimestampedOffset;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/** Looks at what a segment's files hold, when a log is opened. Blocking. */
public final class SegmentInspection {
  private static final int SAMPLE_BATCHES = 10_000;

  private final Volume volume;
  private final SegmentPaths paths;

  public SegmentInspection(Volume volume, SegmentPaths paths) {
    this.volume = volume;
    this.paths = paths;
  }

  /**
   * Believes the indexes, and reads the batches after their last entry; null if that leads to none,
   * the last of them is damaged and so may not tell the end, or the largest timestamp is wrong.
   */
  public @Nullable SegmentContent trusting() throws IOException {
    try (VolumeFile log = volume.open(paths.log(), OpenMode.READ)) {
      long sizeBytes = log.size();
      SegmentIndex index = indexInFiles();
      BatchLocator locator = new BatchLocator(volume, paths, log, sizeBytes);
      long lastPosition = locator.lastBatch();
      if (lastPosition < 0 || locator.contradicts(index.largest(), Integer.MAX_VALUE)) {
        return null;
      }
      BatchScanner scanner = new BatchScanner(log, lastPosition, sizeBytes);
      long nextOffset = paths.baseOffset();
      for (RecordBatch batch = scanner.next(); batch != null; batch = scanner.next()) {
        nextOffset = batch.nextOffset();
        index.onKnownBatch(batch);
      }
      if (scanner.end() > lastPosition && !scanner.hasValidChecksum()) {
        return null;
      }
      return new SegmentContent(
          lastPosition, scanner.end(), nextOffset, firstTimestampMs(log), index);
    }
  }

  private SegmentIndex indexInFiles() throws IOException {
    try (IndexFile offsets = IndexFile.open(volume, paths.offsetIndex(), OffsetIndex.ENTRY_BYTES);
        IndexFile times = IndexFile.open(volume, paths.timeIndex(), TimeIndex.ENTRY_BYTES)) {
      return SegmentIndex.inFiles(
          paths.baseOffset(), offsets.entries(), times.entries(), largest(times));
    }
  }

  private TimestampedOffset largest(IndexFile times) throws IOException {
    if (times.entries() == 0) {
      return new TimestampedOffset(RecordBatch.NO_TIMESTAMP, -1, -1);
    }
    ByteBuffer last = times.entry(times.entries() - 1);
    return new TimestampedOffset(last.getLong(), paths.baseOffset() + last.getInt(), -1);
  }

  /** The largest timestamp in a sealed segment, by its time index. */
  public long largestTimestampMs() throws IOException {
    try (IndexFile times = IndexFile.open(volume, paths.timeIndex(), TimeIndex.ENTRY_BYTES)) {
      return largest(times).timestampMs();
    } catch (NoSuchFileException e) {
      return Long.MAX_VALUE; // may hold anything
    }
  }

  /**
   * As {@link #largestTimestampMs}, held against the batch that it names and the last ones: no
   * checksum covers the index. Where they disagree with it, all batches are asked.
   */
  public long checkedLargestTimestampMs() throws IOException {
    return largestTimestampMs(false);
  }

  /** The same, held against all batches behind the one that it names. */
  public long confirmedLargestTimestampMs() throws IOException {
    return largestTimestampMs(true);
  }

  private long largestTimestampMs(boolean isThorough) throws IOException {
    try (IndexFile times = IndexFile.open(volume, paths.timeIndex(), TimeIndex.ENTRY_BYTES);
        VolumeFile log = volume.open(paths.log(), OpenMode.READ)) {
      TimestampedOffset indexed = largest(times);
      BatchLocator locator = new BatchLocator(volume, paths, log, log.size());
      if (locator.contradicts(indexed, Integer.MAX_VALUE)) {
        BatchScanner all = new BatchScanner(log, 0, log.size());
        long largestMs = largestIn(all, RecordBatch.NO_TIMESTAMP);
        return all.end() == log.size() ? largestMs : Math.max(largestMs, indexed.timestampMs());
      }
      long start =
          locator.startFor(isThorough ? indexed.offset() : Long.MAX_VALUE, Integer.MAX_VALUE);
      long largestMs = largestIn(new BatchScanner(log, start, log.size()), indexed.timestampMs());
      return largestMs == indexed.timestampMs()
          ? largestMs
          : largestIn(new BatchScanner(log, 0, log.size()), largestMs);
    } catch (NoSuchFileException e) {
      return Long.MAX_VALUE;
    }
  }

  private static long largestIn(BatchScanner scanner, long leastMs) throws IOException {
    long largestMs = leastMs;
    for (RecordBatch batch = scanner.next(); batch != null; batch = scanner.next()) {
      if (batch.maxTimestamp() > largestMs
          && batch.recordCount() != 0
          && scanner.hasValidChecksum()) {
        largestMs = batch.maxTimestamp();
      }
    }
    return largestMs;
  }

  /** The largest offset that the indexes name, -1 without entries. */
  public long lastIndexedOffset() throws IOException {
    try (IndexFile offsets = IndexFile.open(volume, paths.offsetIndex(), OffsetIndex.ENTRY_BYTES);
        IndexFile times = IndexFile.open(volume, paths.timeIndex(), TimeIndex.ENTRY_BYTES)) {
      long last =
          offsets.entries() == 0
              ? -1
              : paths.baseOffset() + offsets.entry(offsets.entries() - 1).getInt();
      return Math.max(last, largest(times).offset());
    }
  }

  /**
   * Checks the batches that may not be as they were written, and builds their part of the indexes
   * anew.
   *
   * @param endOffset batches that reach it or go beyond do not count
   * @param epochs learns of the epochs the batches were appended in
   * @param soundOffset what lies before it was synced with its part of the indexes; 0 where nothing
   *     is known
   */
  public SegmentContent checking(
      int indexIntervalBytes, long endOffset, LeaderEpochs epochs, long soundOffset)
      throws IOException {
    try (VolumeFile log = volume.open(paths.log(), OpenMode.READ)) {
      SyncedPrefix sound = SyncedPrefix.find(volume, paths, log, Math.min(soundOffset, endOffset));
      SegmentIndex index = sound.index();
      BatchScanner scanner = BatchScanner.streaming(log, sound.endPosition(), log.size());
      long nextOffset = sound.nextOffset();
      long validBytes = sound.endPosition();
      PageCachePrefetch pages = new PageCachePrefetch(log, validBytes, log.size());
      pages.reach(scanner.readEnd());
      RecordBatch batch = nextValid(scanner, pages, nextOffset, endOffset);
      while (batch != null) {
        index.onBatch(batch, (int) validBytes, indexIntervalBytes);
        epochs.assign(batch.partitionLeaderEpoch(), batch.baseOffset());
        nextOffset = batch.nextOffset();
        validBytes = scanner.end();
        batch = nextValid(scanner, pages, nextOffset, endOffset);
      }
      return new SegmentContent(
          sound.endPosition(), validBytes, nextOffset, firstTimestampMs(log), index);
    }
  }

  private @Nullable RecordBatch nextValid(
      BatchScanner scanner, PageCachePrefetch pages, long expectedOffset, long endOffset)
      throws IOException {
    RecordBatch header = scanner.next();
    if (header == null || header.lastOffset() < expectedOffset || header.nextOffset() > endOffset) {
      return null;
    }
    pages.reach(scanner.readEnd());
    boolean fits = header.lastOffset() - paths.baseOffset() <= Integer.MAX_VALUE;
    return fits && scanner.hasValidChecksum() ? header : null;
  }

  /** Whether offsets are left out before, between or within the segment's first batches. */
  public boolean skipsOffsets() throws IOException {
    try (VolumeFile log = volume.open(paths.log(), OpenMode.READ)) {
      BatchScanner scanner = new BatchScanner(log, 0, log.size());
      long nextOffset = paths.baseOffset();
      for (int i = 0; i < SAMPLE_BATCHES; i++) {
        RecordBatch batch = scanner.next();
        if (batch == null || batch.isLegacy()) {
          return false;
        }
        // A salvage leaves empty batches too.
        if (batch.recordCount() > 0 && batch.nextOffset() > nextOffset + batch.recordCount()) {
          return true;
        }
        nextOffset = batch.nextOffset();
      }
      return false;
    }
  }

  /** The offset of the first batch. After compaction, the segment's base offset may be lower. */
  public long firstOffset() throws IOException {
    try (VolumeFile log = volume.open(paths.log(), OpenMode.READ)) {
      RecordBatch first = new BatchScanner(log, 0, log.size()).next();
      return first == null ? paths.baseOffset() : first.baseOffset();
    }
  }

  /** Whether compaction has left a record in the segment. */
  public boolean hasRecords() throws IOException {
    try (VolumeFile log = volume.open(paths.log(), OpenMode.READ)) {
      BatchScanner scanner = new BatchScanner(log, 0, log.size());
      RecordBatch batch = scanner.next();
      while (batch != null && batch.recordCount() == 0) {
        batch = scanner.next();
      }
      return batch != null;
    }
  }

  /** The largest timestamp of the segment's first batch, -1 if it has none. */
  public long firstTimestampMs() throws IOException {
    try (VolumeFile log = volume.open(paths.log(), OpenMode.READ)) {
      return firstTimestampMs(log);
    }
  }

  /** What rolling by time counts from. */
  private static long firstTimestampMs(VolumeFile log) throws IOException {
    RecordBatch first = new BatchScanner(log, 0, log.size()).next();
    return first == null ? RecordBatch.NO_TIMESTAMP : first.maxTimestamp();
  }
}
