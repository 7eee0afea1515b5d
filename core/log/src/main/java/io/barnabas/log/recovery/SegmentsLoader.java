package io.barnabas.log.recovery;

import io.barnabas.environment.DiskMeter;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogConfig;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.StartPoint;
import io.barnabas.log.journal.RecoveredLog;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.log.segment.FileCopy;
import io.barnabas.log.segment.IndexTail;
import io.barnabas.log.segment.LogFolder;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentContent;
import io.barnabas.log.segment.SegmentIndex;
import io.barnabas.log.segment.SegmentInspection;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a log's segments. After an unclean stop every batch from the recovery point's segment on is
 * checked; the log ends before the first batch that is torn, and what lies behind it is deleted.
 * Blocking.
 */
final class SegmentsLoader {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentsLoader.class);

  private final Volume volume;
  private final LogFolder folder;
  private final LogConfig config;
  private final LeaderEpochs epochs;
  private final boolean rewrites;
  private final RecoveredLog journaled;
  private long cleanedOffset;
  private long recoveryPoint;
  private long durableOffset;
  private long flushedOffset;
  private long soundOffset;
  private long indexedOffset = Long.MAX_VALUE;
  private final List<Segment> loaded = new ArrayList<>();

  /**
   * A loader for one use.
   *
   * @param epochs learns of the epochs that recovered batches were appended in
   * @param rewrites whether batches that may not be synced are written again too
   */
  SegmentsLoader(
      Volume volume,
      LogFolder folder,
      LogConfig config,
      LeaderEpochs epochs,
      boolean rewrites,
      RecoveredLog journaled) {
    this.volume = volume;
    this.folder = folder;
    this.config = config;
    this.epochs = epochs;
    this.rewrites = rewrites;
    this.journaled = journaled;
  }

  /** The segments; after {@link #load} there is at least one. */
  List<Segment> loaded() {
    return loaded;
  }

  /**
   * Below it the index files are as they were when the log was used; beyond, those of offsets and
   * times have been made anew.
   */
  long indexedOffset() {
    return indexedOffset;
  }

  /**
   * Loads the segments and tells what the last of them holds.
   *
   * @param flushedOffset the batches below it were durable, though maybe not their indexes
   */
  SegmentContent load(StartPoint start, long flushedOffset, long endOffset) throws IOException {
    cleanedOffset = start.cleanedOffset();
    recoveryPoint = start.recoveryPoint();
    durableOffset = Math.max(start.recoveryPoint(), flushedOffset);
    this.flushedOffset = flushedOffset;
    soundOffset = soundOffset(start.recoveryPoint());
    folder.deleteSegmentsBelow(volume, start.logStartOffset());
    deleteBeyond(endOffset);
    SegmentContent last = null;
    if (start.cleanShutdown()) {
      loadTrusted(Long.MAX_VALUE);
    } else {
      long firstChecked = firstChecked(Math.min(start.recoveryPoint(), endOffset));
      loadTrusted(firstChecked);
      last = loadChecked(firstChecked, endOffset);
    }
    if (last == null && !loaded.isEmpty()) {
      last = inspectActive();
    }
    if (last == null || last.nextOffset() < start.logStartOffset()) {
      return startAnew(Math.min(start.logStartOffset(), endOffset));
    }
    loaded.set(loaded.size() - 1, active(last));
    return last;
  }

  /**
   * Up to where indexes in files were synced: a producer snapshot is written with the index entries
   * before it, and both are synced before the recovery point passes it. One at the recovery point
   * may be younger than that.
   */
  private long soundOffset(long recoveryPoint) {
    Long snapshot = folder.snapshots().lower(recoveryPoint);
    return snapshot == null ? 0 : snapshot;
  }

  /**
   * What lies wholly beyond the end goes before anything is cut: were it to stay because the cut
   * fails half-way, there would be a gap that nobody looks for. A segment that begins at the end
   * stays and becomes empty: after Kafka's compaction nothing else may tell the end.
   */
  private void deleteBeyond(long endOffset) throws IOException {
    Long base = folder.segmentBytes().higherKey(endOffset);
    if (base != null) {
      deleteFrom(base);
    }
  }

  private long firstChecked(long offset) {
    Long floor = folder.segmentBytes().floorKey(offset);
    return floor == null ? 0 : floor;
  }

  /** Segments that are whole for sure; only an index that is missing is made anew. */
  private void loadTrusted(long endBase) throws IOException {
    for (long base : folder.segmentBytes().headMap(endBase, false).keySet()) {
      SegmentPaths paths = folder.paths(base);
      if (!folder.isIndexed(base)) {
        recover(paths);
      }
      loaded.add(sealed(paths));
    }
  }

  /** Returns the content of the last segment if that was resumed. */
  private @Nullable SegmentContent loadChecked(long firstBase, long endOffset) throws IOException {
    SegmentContent previous = null;
    for (long base : List.copyOf(folder.segmentBytes().tailMap(firstBase, true).keySet())) {
      if (previous != null && isCut(previous, base, endOffset)) {
        deleteFrom(base);
        return null;
      }
      SegmentPaths paths = folder.paths(base);
      previous = check(paths, endOffset);
      if (endOffset == Long.MAX_VALUE && isIntactEnd(base, previous)) {
        resume(paths, previous);
        loaded.add(sealed(paths));
        return previous;
      }
      repair(paths, previous, endOffset);
      loaded.add(sealed(paths));
    }
    return null;
  }

  private boolean isIntactEnd(long base, SegmentContent content) {
    return base == folder.segmentBytes().lastKey()
        && folder.isIndexed(base)
        && content.validBytes() == sizeBytes(base)
        && content.nextOffset() >= recoveryPoint
        && !journaled.isCut()
        && !journaled.isDamaged();
  }

  /**
   * Leaves an intact active segment as a running log has it. The next flush syncs it before the
   * recovery point moves or the journal lets go; until then another recovery checks it again.
   */
  private void resume(SegmentPaths paths, SegmentContent content) throws IOException {
    if (needsRewrite(content) && content.validBytes() > 0) {
      try (VolumeFile log = volume.open(paths.log(), OpenMode.WRITE)) {
        rewrite(log, content.soundBytes(), content.validBytes());
        if (content.nextOffset() > journaled.endOffset()) {
          log.sync();
        }
      }
    }
    resumeIndex(paths, content);
  }

  private void resumeIndex(SegmentPaths paths, SegmentContent content) throws IOException {
    SegmentIndex index = content.index();
    boolean isFlushDue = content.validBytes() > 0 && content.nextOffset() > recoveryPoint;
    boolean hasNewEntries = index.entriesInMemory() > 0;
    if (isFlushDue && !hasNewEntries && index.upTo(0).isWritten(volume, paths)) {
      return;
    }
    // The next recovery believes the entries below the sound offset, so those must not be torn.
    boolean replacesSound =
        hasNewEntries && content.soundBytes() == 0 && soundOffset > paths.baseOffset();
    IndexTail entries = index.finish();
    if (isFlushDue && !replacesSound) {
      entries.write(volume, paths);
    } else if (isFlushDue || !entries.isWritten(volume, paths)) {
      entries.writeDurably(volume, paths);
    }
    index.forget(entries);
  }

  /** Durably: a segment that came back after a crash could pass for the log's next. */
  private void deleteFrom(long base) throws IOException {
    folder.deleteSegmentsFrom(volume, base);
    volume.syncDirectory(folder.path());
  }

  /**
   * Whether the log breaks off before a segment: a gap is the lost end of the segment before. Only
   * Kafka's compaction leaves offsets out at the end of a segment, up to where it has come.
   */
  private boolean isCut(SegmentContent previous, long nextBase, long endOffset) throws IOException {
    boolean gap = previous.nextOffset() != nextBase;
    boolean explained = nextBase <= cleanedOffset && previous.nextOffset() <= nextBase;
    if (gap && !explained) {
      if (previous.nextOffset() < Math.min(durableOffset, endOffset)
          || previous.nextOffset() > nextBase) {
        throw new DamagedSegmentException(
            loaded.getLast().paths().log(), previous.validBytes(), previous.nextOffset());
      }
      LOG.warn(
          "Truncating {} to offset {}: deleting the segments from {} on",
          folder.path(),
          previous.nextOffset(),
          nextBase);
    }
    return gap && !explained;
  }

  private void recover(SegmentPaths paths) throws IOException {
    repair(paths, check(paths, Long.MAX_VALUE), Long.MAX_VALUE);
  }

  private SegmentContent check(SegmentPaths paths, long endOffset) throws IOException {
    SegmentContent content =
        new SegmentInspection(volume, paths)
            .checking(config.segments().indexIntervalBytes(), endOffset, epochs, soundOffset);
    indexedOffset =
        Math.min(indexedOffset, content.soundBytes() > 0 ? soundOffset : paths.baseOffset());
    return content;
  }

  /** What the journal does not know of may be a bypassed write whose sync has failed. */
  private boolean needsRewrite(SegmentContent content) {
    return rewrites || (flushedOffset > 0 && content.nextOffset() > durableOffset);
  }

  /**
   * Cuts off what is not valid and writes the indexes anew; durably, for the recovery point may lie
   * beyond the segment already.
   */
  private void repair(SegmentPaths paths, SegmentContent content, long endOffset)
      throws IOException {
    try (VolumeFile log = volume.open(paths.log(), OpenMode.WRITE)) {
      if (log.size() > content.validBytes()) {
        reportCut(paths, log, content, endOffset);
        // Or what was cut off might be back after a crash, behind other batches.
        log.truncateDurably(content.validBytes());
      }
      if (needsRewrite(content)) {
        rewrite(log, content.soundBytes(), content.validBytes());
        log.sync();
      }
    }
    content.index().finish().writeDurably(volume, paths);
    folder.segmentBytes().put(paths.baseOffset(), content.validBytes());
  }

  /**
   * What was called durable is not cut off, for it may be had back, by a person: the log does not
   * open. Of what was not, batches behind the first that is torn are reported.
   */
  private void reportCut(SegmentPaths paths, VolumeFile log, SegmentContent content, long endOffset)
      throws IOException {
    long at = content.validBytes();
    long neededOffset = endOffset == Long.MAX_VALUE ? durableOffset : endOffset;
    if (content.nextOffset() < neededOffset && !reachesBeyond(log, at, endOffset)) {
      throw new DamagedSegmentException(paths.log(), at, content.nextOffset());
    }
    LOG.warn(
        "Truncating {} from {} to {} bytes, at offset {}",
        paths.log(),
        log.size(),
        at,
        content.nextOffset());
    // A journal gives them back, or the log does not open.
    if (endOffset == Long.MAX_VALUE && !config.flush().journaled()) {
      new LostBatches(log, log.size())
          .firstBehind(at, content.nextOffset())
          .ifPresent(
              found ->
                  LOG.error(
                      "{}: corrupt at position {}, and valid batches from {} on are truncated with"
                          + " it; if they were acknowledged as synced they are lost",
                      paths.log(),
                      at,
                      found));
    }
  }

  /**
   * Whether an intact batch is at a position, and goes because the log is to end before it does.
   */
  private static boolean reachesBeyond(VolumeFile log, long position, long endOffset)
      throws IOException {
    BatchScanner scanner = new BatchScanner(log, position, log.size());
    RecordBatch batch = scanner.next();
    return batch != null && batch.nextOffset() > endOffset && scanner.hasValidChecksum();
  }

  /**
   * Linux holds pages for clean whose write-back failed, and its next sync says that all is well;
   * written once more they are dirty again.
   */
  private void rewrite(VolumeFile log, long from, long to) throws IOException {
    BatchScanner scanner = new BatchScanner(log, from, to);
    long start = from;
    for (RecordBatch batch = scanner.next();
        batch != null && batch.nextOffset() <= flushedOffset;
        batch = scanner.next()) {
      start = scanner.end();
    }
    FileCopy.copy(log, start, to, log, start);
    // Left to the first syncs, the bytes of all logs would stall the device once the node is in
    // service.
    if (to - start >= DiskMeter.REQUEST_BYTES) {
      log.cache().writeBack(start, to, volume.meter());
    }
  }

  private Segment sealed(SegmentPaths paths) {
    return new Segment(paths, sizeBytes(paths.baseOffset()), null);
  }

  private long sizeBytes(long base) {
    Long size = folder.segmentBytes().get(base);
    return size == null ? 0 : size;
  }

  private SegmentContent inspectActive() throws IOException {
    SegmentPaths paths = loaded.getLast().paths();
    SegmentInspection inspection = new SegmentInspection(volume, paths);
    SegmentContent content = tryTrusting(inspection);
    if (content == null || content.validBytes() != sizeBytes(paths.baseOffset())) {
      recover(paths);
      content = inspection.trusting();
    }
    return Objects.requireNonNull(content, "a rebuilt index points to a batch");
  }

  private static @Nullable SegmentContent tryTrusting(SegmentInspection inspection)
      throws IOException {
    try {
      return inspection.trusting();
    } catch (NoSuchFileException e) {
      return null; // an index is missing
    }
  }

  private Segment active(SegmentContent content) {
    return new Segment(loaded.getLast().paths(), content.validBytes(), content.index());
  }

  /**
   * An empty log: there are no segments, or they end before the log is said to start. Then a file
   * tells the start, for the checkpoint that says so may be lost.
   */
  private SegmentContent startAnew(long offset) throws IOException {
    if (!loaded.isEmpty()) {
      LOG.warn(
          "Truncating {} fully and starting at offset {}: it ended before its log start offset",
          folder.path(),
          offset);
      volume.open(folder.paths(offset).log(), OpenMode.WRITE).close();
      deleteFrom(0);
      loaded.clear();
    }
    SegmentIndex index = SegmentIndex.empty(offset);
    loaded.add(new Segment(folder.paths(offset), 0, index));
    return new SegmentContent(0, 0, offset, RecordBatch.NO_TIMESTAMP, index);
  }
}
