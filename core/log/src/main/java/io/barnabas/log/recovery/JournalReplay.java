package io.barnabas.log.recovery;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.log.journal.JournalSpan;
import io.barnabas.log.journal.RecoveredAppend;
import io.barnabas.log.journal.RecoveredLog;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.FileCopy;
import io.barnabas.log.segment.LogFolder;
import io.barnabas.log.segment.SegmentContent;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Puts into a log's segments what only the journal has of it, a piece at a time. Blocking. Done
 * twice it changes nothing: what is in the segments already is left out.
 */
final class JournalReplay {
  private static final Logger LOG = LoggerFactory.getLogger(JournalReplay.class);

  /** A line for each of many small logs would take longer than their replay. */
  private static final int LOGGED_BYTES = 64 << 10;

  private final Volume volume;
  private final LogFolder folder;
  private final RecoveredLog content;
  private final LeaderEpochs epochs;
  private SegmentPaths paths;
  private long endPosition;
  private long nextOffset;
  private long copiedBytes;

  /**
   * @param last what the last segment holds; its file ends with its last batch
   */
  JournalReplay(
      Volume volume,
      LogFolder folder,
      RecoveredLog content,
      LeaderEpochs epochs,
      SegmentPaths lastPaths,
      SegmentContent last) {
    this.volume = volume;
    this.folder = folder;
    this.content = content;
    this.epochs = epochs;
    this.paths = lastPaths;
    this.endPosition = last.validBytes();
    this.nextOffset = last.nextOffset();
  }

  /** Adds what belongs behind the end of the log; returns whether there was anything. */
  boolean run(boolean isCompacted) throws IOException {
    long firstOffset = nextOffset;
    long gapsUpTo = isCompacted ? endOfUncoveredGaps() : -1;
    for (RecoveredAppend append : content.appends()) {
      JournalSpan span = append.span();
      if (span.baseOffset() > Math.max(nextOffset, gapsUpTo)) {
        requireUnacknowledged(span);
      } else if (span.nextOffset() > nextOffset) {
        replay(append);
      }
    }
    if (nextOffset > firstOffset) {
      LOG.atLevel(copiedBytes < LOGGED_BYTES ? Level.DEBUG : Level.INFO)
          .log(
              "{}: recovered offsets {} to {} from the journal",
              folder.path(),
              firstOffset,
              nextOffset - 1);
    }
    return nextOffset > firstOffset;
  }

  /** Below what was durable no append has failed, so in an intact journal a gap is compaction's. */
  private long endOfUncoveredGaps() {
    return content.coversGaps() || content.isDamaged() || content.appends().isEmpty()
        ? -1
        : content.appends().getLast().span().durableOffset();
  }

  /** An append behind one that failed was not acknowledged either. */
  private void requireUnacknowledged(JournalSpan span) throws MalformedFileException {
    if (span.durableOffset() > nextOffset || content.isDamaged()) {
      throw new MalformedFileException(
          folder.path(),
          "acknowledged records from offset %d to %d are lost: %s"
              .formatted(nextOffset, span.baseOffset() - 1, content.explanation()));
    }
  }

  /** Copies an append's batches but those that the log has, and those that were truncated. */
  private void replay(RecoveredAppend append) throws IOException {
    JournalSpan span = append.span();
    if (span.segmentBaseOffset() > paths.baseOffset() && span.segmentBaseOffset() == nextOffset) {
      paths = folder.paths(nextOffset);
      endPosition = 0;
    }
    try (VolumeFile journal = open(append)) {
      if (journal.size() < append.position() + append.sizeBytes()) {
        throw changed();
      }
      BatchScanner scanner =
          new BatchScanner(journal, append.position(), append.position() + append.sizeBytes());
      long start = append.position();
      long end = start;
      long firstOffset = Long.MAX_VALUE;
      RecordBatch batch = scanner.next();
      for (; batch != null && batch.nextOffset() <= span.nextOffset(); batch = scanner.next()) {
        end = scanner.end();
        if (batch.nextOffset() <= nextOffset) {
          start = end;
        } else {
          requireCurrent(batch);
          firstOffset = Math.min(firstOffset, batch.baseOffset());
          nextOffset = batch.nextOffset();
        }
      }
      if (batch == null && end < append.position() + append.sizeBytes()) {
        throw changed();
      }
      if (end > start) {
        copy(journal, start, end, firstOffset);
      }
    }
  }

  /** The journal was verified at the start, and a log may be opened long after that. */
  private VolumeFile open(RecoveredAppend append) throws IOException {
    try {
      return volume.open(append.file(), OpenMode.READ);
    } catch (NoSuchFileException e) {
      throw MissingSegments.explain(volume, paths, e);
    }
  }

  /** Loading verifies what was replayed, and would take a corrupt batch for a torn end. */
  void requireLoaded(SegmentContent last) throws MalformedFileException {
    if (last.nextOffset() < nextOffset) {
      throw changed();
    }
  }

  private MalformedFileException changed() {
    return new MalformedFileException(
        folder.path(), "its entries in the journal were corrupted after the broker started");
  }

  /** A corrupt journal may have lost the entry that truncated the batch. */
  private void requireCurrent(RecordBatch batch) throws MalformedFileException {
    if (content.isDamaged()
        && batch.partitionLeaderEpoch() < epochs.epochAt(batch.baseOffset()).orElse(-1)) {
      throw new MalformedFileException(
          folder.path(), "the journal has lost a truncation at offset " + batch.baseOffset());
    }
  }

  /**
   * A log that begins anew at its log start offset has an empty segment there; if that offset is in
   * the middle of a batch, the segment begins with the batch.
   */
  private void copy(VolumeFile journal, long start, long end, long firstOffset) throws IOException {
    SegmentPaths before = paths;
    paths = firstOffset < before.baseOffset() ? folder.paths(firstOffset) : before;
    try (VolumeFile log = volume.open(paths.log(), OpenMode.WRITE)) {
      FileCopy.copy(journal, start, end, log, endPosition);
    }
    endPosition += end - start;
    copiedBytes += end - start;
    folder.segmentBytes().put(paths.baseOffset(), endPosition);
    if (!paths.equals(before)) {
      LogFolder.deleteSegment(volume, before);
      folder.segmentBytes().remove(before.baseOffset());
    }
  }
}
