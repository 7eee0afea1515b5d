package io.barnabas.cli.verify;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.log.integrity.SegmentCheck;
import io.barnabas.log.journal.RecoveredAppend;
import io.barnabas.log.journal.RecoveredLog;
import io.barnabas.log.recovery.LastBatchCheck;
import io.barnabas.log.recovery.LostBatches;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;

/**
 * Scans a stored log in offset order, continuing past corrupt batches. Batches missing from the
 * segments are read from the journal. Read-only and single-use.
 */
final class LogWalk {
  private static final int STEP_BYTES = 8 << 20;

  private final Volume volume;
  private final StoredLog log;
  private final Visitor visitor;
  private LeaderEpochs epochs = new LeaderEpochs();
  private long nextOffset;

  /** Receives the segments, intact ranges and lost ranges of a log. */
  interface Visitor {
    default void onSegment(long baseOffset) throws IOException {}

    /** Called for a byte range of a file that holds intact batches. */
    void onIntact(VolumeFile file, long start, long end) throws IOException;

    /**
     * Called for offsets that are in no file, from {@code from} (inclusive) to {@code to}
     * (exclusive).
     */
    void onLost(long from, long to) throws IOException;

    default void onCorruption(String finding) {}
  }

  LogWalk(Volume volume, StoredLog log, Visitor visitor) {
    this.volume = volume;
    this.log = log;
    this.visitor = visitor;
  }

  void run() throws IOException {
    Path folder = log.identity().folder();
    List<String> names = volume.list(folder).stream().map(Volume.Entry::name).toList();
    NavigableSet<Long> bases = MissingSegments.bases(names, SegmentPaths.LOG);
    readEpochs(folder.resolve(LeaderEpochs.FILE_NAME));
    if (names.contains(MissingSegments.FILE_NAME)) {
      visitor.onCorruption(
          StandardCharsets.UTF_8
              .decode(volume.readFully(folder.resolve(MissingSegments.FILE_NAME)))
              .toString());
    }
    walkMissingHead(bases);
    for (long base : bases) {
      SegmentPaths paths = new SegmentPaths(folder, base);
      Long next = bases.higher(base);
      walk(paths, next != null ? next : endOfLast(paths, names));
    }
    fillTo(Math.max(log.durableOffset(), log.journaled().endOffset()));
  }

  /**
   * Returns the offset limit for the last segment, which excludes the last batch if a broker would
   * reject that batch's offset as corrupt.
   */
  private long endOfLast(SegmentPaths paths, List<String> names) throws IOException {
    NavigableSet<Long> ends = MissingSegments.bases(names, SegmentPaths.PRODUCER_SNAPSHOT);
    ends.addAll(List.of(log.start().recoveryPoint(), log.journaled().recoveryPoint()));
    Optional<LastBatchCheck.Misplaced> found =
        new LastBatchCheck(volume, paths, log.journaled().appends(), ends.last())
            .find(Files.size(paths.log()), log.start().cleanedOffset() > 0);
    found.ifPresent(
        it -> visitor.onCorruption(paths.log() + ": the offset of the last batch is corrupt"));
    return found.map(LastBatchCheck.Misplaced::offset).orElse(Long.MAX_VALUE);
  }

  private void readEpochs(Path file) throws IOException {
    ByteBuffer content = volume.exists(file) ? volume.readFully(file) : ByteBuffer.allocate(0);
    try {
      epochs = content.hasRemaining() ? LeaderEpochs.decode(file, content) : epochs;
    } catch (MalformedFileException e) {
      visitor.onCorruption(String.valueOf(e.getMessage()));
    }
  }

  private void walkMissingHead(NavigableSet<Long> bases) throws IOException {
    long first = bases.isEmpty() ? 0 : bases.first();
    nextOffset =
        Math.max(
            log.start().logStartOffset(),
            epochs.latest().isEmpty() ? first : epochs.entries().getFirst().startOffset());
    if (bases.isEmpty() || nextOffset < first) {
      visitor.onSegment(nextOffset);
      fillTo(first);
    }
  }

  private void walk(SegmentPaths paths, long endOffset) throws IOException {
    visitor.onSegment(paths.baseOffset());
    nextOffset = paths.baseOffset();
    try (VolumeFile file = volume.open(paths.log(), OpenMode.READ)) {
      for (long position = 0; position < file.size(); ) {
        position =
            step(new SegmentCheck(paths, file.size(), true, endOffset, epochs), file, position);
      }
      if (endOffset != Long.MAX_VALUE) {
        checkEnd(new SegmentCheck(paths, file.size(), true, endOffset, epochs));
      }
    }
  }

  /** Verifies the next chunk, and returns the position at which to continue. */
  private long step(SegmentCheck check, VolumeFile file, long position) throws IOException {
    SegmentCheck.Result result = check.run(file, position, position + STEP_BYTES, nextOffset);
    visitor.onIntact(file, position, result.position());
    nextOffset = result.nextOffset();
    IOException corruption = result.corruption();
    if (corruption == null) {
      return result.position();
    }
    if (log.start().cleanShutdown()
        || nextOffset < RecoveredLog.syncedOffset(log.journaled().appends())
        || nextOffset < Math.max(log.start().recoveryPoint(), log.journaled().recoveryPoint())) {
      // Only synced data counts as corrupt; anything later is a torn write from a crash.
      visitor.onCorruption(String.valueOf(corruption.getMessage()));
    }
    if (corruption instanceof DamagedSegmentException) {
      return isTornWrite(check) ? file.size() : skip(check, file, result.position());
    }
    epochs = new LeaderEpochs();
    return result.position();
  }

  /**
   * After a power loss, any subset of the blocks of a write that bypassed the journal may survive.
   * Intact batches in those blocks were never acknowledged, and a broker truncates them.
   */
  private boolean isTornWrite(SegmentCheck check) {
    RecoveredLog journaled = log.journaled();
    return check.endOffset() == Long.MAX_VALUE
        && !journaled.isDamaged()
        && !journaled.isCut()
        && journaled.endOffset() > 0
        && nextOffset >= Math.max(log.durableOffset(), journaled.endOffset());
  }

  /** Returns the position of the next intact batch. */
  private long skip(SegmentCheck check, VolumeFile file, long position) throws IOException {
    long next =
        new LostBatches(file, file.size()).firstBehind(position, nextOffset).orElse(file.size());
    RecordBatch batch = new BatchScanner(file, next, file.size()).next();
    long resumeOffset =
        Math.min(check.endOffset(), batch == null ? Long.MAX_VALUE : batch.baseOffset());
    if (resumeOffset != Long.MAX_VALUE) {
      fillTo(resumeOffset);
    }
    return next;
  }

  private void checkEnd(SegmentCheck check) throws IOException {
    try {
      check.requireNoGap(volume, nextOffset, log.start().cleanedOffset());
    } catch (MalformedFileException | NoSuchFileException gap) {
      fillTo(check.endOffset());
    }
  }

  private void fillTo(long endOffset) throws IOException {
    for (RecoveredAppend append : log.journaled().appends()) {
      if (append.span().nextOffset() > nextOffset && append.span().baseOffset() < endOffset) {
        loseTo(append.span().baseOffset());
        take(append, Math.min(endOffset, append.span().nextOffset()));
      }
    }
    loseTo(endOffset);
  }

  private void take(RecoveredAppend append, long endOffset) throws IOException {
    try (VolumeFile file = volume.open(append.file(), OpenMode.READ)) {
      BatchScanner scanner =
          new BatchScanner(file, append.position(), append.position() + append.sizeBytes());
      for (RecordBatch batch = scanner.next(); batch != null; batch = scanner.next()) {
        if (batch.baseOffset() >= nextOffset && batch.nextOffset() <= endOffset) {
          nextOffset = batch.nextOffset();
          visitor.onIntact(file, scanner.position(), scanner.end());
        }
      }
    }
  }

  private void loseTo(long endOffset) throws IOException {
    if (nextOffset < endOffset) {
      visitor.onLost(nextOffset, endOffset);
      nextOffset = endOffset;
    }
  }
}
