package io.barnabas.log.read;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.TimestampedOffset;
import io.barnabas.log.segment.BatchLocator;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.log.segment.IndexFile;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentIndex;
import io.barnabas.log.segment.SegmentInspection;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordScanner;
import io.barnabas.record.legacy.LegacyMessages;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A question to the files of a log: which record is the first that is not older than a time?
 *
 * @param candidates the segments that may hold it, in order
 * @param firstOffset no record before it counts
 */
public record TimeLookup(List<Candidate> candidates, long firstOffset) {

  /**
   * One segment.
   *
   * @param fileBytes how much of its log file counts
   * @param isAllInFile false where the file may end within a batch
   * @param largestTimestampMs its largest timestamp, or {@link #ASK_FILE}
   * @param maxTimeEntries how much of its time index file counts
   * @param maxOffsetEntries how much of its offset index file counts
   */
  record Candidate(
      SegmentPaths paths,
      long fileBytes,
      boolean isAllInFile,
      long largestTimestampMs,
      int maxTimeEntries,
      int maxOffsetEntries) {
    static final long ASK_FILE = Long.MIN_VALUE;

    static Candidate of(Segment segment) {
      SegmentIndex index = segment.index();
      boolean isAllInFile = segment.fileBytes() == segment.sizeBytes();
      return index == null
          ? new Candidate(
              segment.paths(),
              segment.fileBytes(),
              isAllInFile,
              ASK_FILE,
              Integer.MAX_VALUE,
              Integer.MAX_VALUE)
          : new Candidate(
              segment.paths(),
              segment.fileBytes(),
              isAllInFile,
              index.largestTimestampMs(),
              index.times().fileEntries(),
              index.offsets().fileEntries());
    }
  }

  /** The first record at or after a time. Blocking. */
  public Optional<TimestampedOffset> firstNotBefore(Volume volume, long timestampMs)
      throws IOException {
    for (Candidate candidate : candidates) {
      if (largestTimestampMs(volume, candidate) >= timestampMs) {
        Optional<TimestampedOffset> found = search(volume, candidate, timestampMs);
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  /** The first of the records with the largest timestamp. Blocking. */
  public Optional<TimestampedOffset> largest(Volume volume) throws IOException {
    long largest = RecordBatch.NO_TIMESTAMP;
    for (Candidate candidate : candidates) {
      largest = Math.max(largest, largestTimestampMs(volume, candidate));
    }
    Optional<TimestampedOffset> found =
        largest < 0 ? Optional.empty() : firstNotBefore(volume, largest);
    return largest < 0 || found.isPresent() ? found : largestLeft(volume);
  }

  /** The index names a deleted record, so the segment in which the log starts is read. */
  private Optional<TimestampedOffset> largestLeft(Volume volume) throws IOException {
    long largest = RecordBatch.NO_TIMESTAMP;
    for (Candidate candidate : candidates) {
      largest =
          Math.max(
              largest,
              candidate.paths().baseOffset() < firstOffset
                  ? scanLargestMs(volume, candidate)
                  : largestTimestampMs(volume, candidate));
    }
    return largest < 0 ? Optional.empty() : firstNotBefore(volume, largest);
  }

  private long scanLargestMs(Volume volume, Candidate candidate) throws IOException {
    long largest = RecordBatch.NO_TIMESTAMP;
    try (VolumeFile log = volume.open(candidate.paths().log(), OpenMode.READ)) {
      long start =
          new BatchLocator(volume, candidate.paths(), log, candidate.fileBytes())
              .startFor(firstOffset, candidate.maxOffsetEntries());
      BatchScanner scanner = new BatchScanner(log, start, candidate.fileBytes());
      for (RecordBatch batch = scanner.next(); batch != null; batch = scanner.next()) {
        if (batch.lastOffset() >= firstOffset) {
          largest =
              Math.max(
                  largest,
                  batch.baseOffset() < firstOffset
                      ? largestLeftMs(scanner.whole())
                      : batch.maxTimestamp());
        }
      }
    }
    return largest;
  }

  private long largestLeftMs(RecordBatch batch) {
    long largest = RecordBatch.NO_TIMESTAMP;
    try (RecordScanner record = LegacyMessages.scanAnyFormat(batch, Long.MAX_VALUE)) {
      while (record.next()) {
        if (record.offset() >= firstOffset) {
          largest = Math.max(largest, record.timestampMs());
        }
      }
      return largest;
    } catch (InvalidBatchException e) {
      return batch.maxTimestamp();
    }
  }

  private static long largestTimestampMs(Volume volume, Candidate candidate) throws IOException {
    return candidate.largestTimestampMs() != Candidate.ASK_FILE
        ? candidate.largestTimestampMs()
        : new SegmentInspection(volume, candidate.paths()).checkedLargestTimestampMs();
  }

  private Optional<TimestampedOffset> search(Volume volume, Candidate candidate, long timestampMs)
      throws IOException {
    try (VolumeFile log = volume.open(candidate.paths().log(), OpenMode.READ)) {
      long start = startPosition(volume, log, candidate, timestampMs);
      BatchScanner scanner = new BatchScanner(log, start, candidate.fileBytes());
      for (RecordBatch batch = scanner.next(); batch != null; batch = scanner.next()) {
        if (!scanner.hasValidChecksum()) {
          throw new DamagedSegmentException(log.path(), scanner.position(), batch.baseOffset());
        }
        if (batch.maxTimestamp() >= timestampMs && batch.lastOffset() >= firstOffset) {
          Optional<TimestampedOffset> found = search(scanner.whole(), timestampMs);
          if (found.isPresent()) {
            return found;
          }
        }
      }
      if (scanner.end() < candidate.fileBytes()
          && (candidate.isAllInFile() || !scanner.isCutOff())) {
        throw new DamagedSegmentException(
            log.path(), scanner.end(), candidate.paths().baseOffset());
      }
      return Optional.empty();
    }
  }

  /** No checksum covers the time index, so its entry counts only if the batch confirms it. */
  private static long startPosition(
      Volume volume, VolumeFile log, Candidate candidate, long timestampMs) throws IOException {
    if (candidate.maxTimeEntries() == 0 || candidate.maxOffsetEntries() == 0) {
      return 0;
    }
    SegmentPaths paths = candidate.paths();
    Optional<TimestampedOffset> entry =
        IndexFile.floorEntry(volume, paths, candidate.maxTimeEntries(), timestampMs);
    if (entry.isEmpty()) {
      return 0;
    }
    BatchLocator locator = new BatchLocator(volume, paths, log, candidate.fileBytes());
    RecordBatch named = locator.intactBatchAt(entry.get().offset(), candidate.maxOffsetEntries());
    return named != null && named.maxTimestamp() == entry.get().timestampMs()
        ? locator.startFor(entry.get().offset(), candidate.maxOffsetEntries())
        : 0;
  }

  /** The first record of one batch that is at or after a time. */
  public Optional<TimestampedOffset> search(RecordBatch batch, long timestampMs) {
    int epoch = batch.partitionLeaderEpoch();
    try (RecordScanner record = LegacyMessages.scanAnyFormat(batch, Long.MAX_VALUE)) {
      while (record.next()) {
        if (record.timestampMs() >= timestampMs && record.offset() >= firstOffset) {
          return Optional.of(new TimestampedOffset(record.timestampMs(), record.offset(), epoch));
        }
      }
      return Optional.empty();
    } catch (InvalidBatchException e) {
      // Stored without validation. Its start is the answer that skips no record.
      long offset = Math.max(firstOffset, batch.baseOffset());
      return Optional.of(new TimestampedOffset(batch.maxTimestamp(), offset, epoch));
    }
  }
}
