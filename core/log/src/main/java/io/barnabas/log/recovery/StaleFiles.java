package io.barnabas.log.recovery;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.StartPoint;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.log.integrity.Quarantine;
import io.barnabas.log.segment.BatchLocator;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.LogFolder;
import io.barnabas.log.segment.SwapFiles;
import io.barnabas.log.segment.TransactionIndex;
import io.barnabas.log.segment.TransactionIndexChecksum;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Identifies, by their content, the stale files that an earlier copy has left in a log. Used when
 * there is no {@link io.barnabas.log.directory.Inventory}: after a crash, or after a shutdown of
 * Kafka or an earlier release. Blocking.
 */
final class StaleFiles {
  private final Volume volume;
  private final LogIdentity log;
  private final StartPoint start;
  private final LeaderEpochs epochs;
  private List<Volume.Entry> entries = List.of();

  private NavigableSet<Long> logs = new TreeSet<>();

  StaleFiles(Volume volume, LogIdentity log, StartPoint start, LeaderEpochs epochs) {
    this.volume = volume;
    this.log = log;
    this.start = start;
    this.epochs = epochs;
  }

  /** A segment's last batch, and the end offset of the preceding batch. */
  private record End(RecordBatch batch, long before) {}

  /** Removes the stale files, and returns the folder's remaining entries. */
  List<Volume.Entry> clear(List<Volume.Entry> listed) throws IOException {
    if (hasOneSegment(listed)) {
      return listed;
    }
    take(listed);
    settleSwaps();

    NavigableSet<Long> aborted = bases(SegmentPaths.TRANSACTION_INDEX);
    NavigableSet<Long> known = new TreeSet<>(logs);
    known.addAll(bases(SegmentPaths.OFFSET_INDEX));
    for (Long base = logs.ceiling(0L); base != null; base = logs.higher(base)) {
      Long next = known.higher(base);
      if (next == null) {
        break;
      }
      long staleEnd = mayPrecedeStale(base, next) ? staleEnd(base, next) : next;
      // Force a rebuild of the transaction index: compaction deletes it, and a stale copy would
      // hide the producer's committed records.
      if (aborted.contains(base)
          && (staleEnd > next || (next <= start.cleanedOffset() && lacksMarker(paths(base))))) {
        new TransactionIndexChecksum(0, 0).write(volume, paths(base));
      }
      if (staleEnd > next) {
        setAside(base, staleEnd, known.subSet(next, staleEnd));
      }
    }
    return entries;
  }

  /** Whether the folder has at most one segment and no swap file, so that nothing can be stale. */
  private static boolean hasOneSegment(List<Volume.Entry> listed) {
    String first = null;
    for (Volume.Entry entry : listed) {
      String name = entry.name();
      if (name.endsWith(SegmentPaths.LOG) || name.endsWith(SegmentPaths.OFFSET_INDEX)) {
        first = first == null ? name : first;
        if (!name.regionMatches(0, first, 0, first.indexOf('.') + 1)) {
          return false;
        }
      } else if (name.endsWith(SwapFiles.SWAP)) {
        return false;
      }
    }
    return true;
  }

  /**
   * A cheap filter that avoids reading every segment at startup. A segment that replaced its
   * successor must have been written after that successor.
   */
  private boolean mayPrecedeStale(long base, long next) throws IOException {
    return base < start.cleanedOffset()
        || next >= start.recoveryPoint()
        || !logs.contains(next)
        || volume.lastModifiedMs(paths(base).log()) >= volume.lastModifiedMs(paths(next).log());
  }

  /**
   * Whether the transaction index refers to an abort marker that is no longer in the segment.
   * Kafka's compaction keeps the entry and the marker together.
   */
  private boolean lacksMarker(SegmentPaths paths) throws IOException {
    if (!volume.exists(paths.offsetIndex())) {
      return true;
    }
    try (VolumeFile file = volume.open(paths.log(), OpenMode.READ)) {
      BatchLocator locator = new BatchLocator(volume, paths, file, file.size());
      for (var aborted : TransactionIndex.decode(volume.readFully(paths.transactionIndex()))) {
        RecordBatch marker = locator.intactBatchAt(aborted.lastOffset(), Integer.MAX_VALUE);
        if (marker == null
            || marker.baseOffset() != aborted.lastOffset()
            || marker.recordCount() == 0) {
          return true;
        }
      }
      return false;
    }
  }

  /**
   * Resolves swap files. A swap file found after a clean shutdown is stale, and completing it would
   * overwrite the result of a later compaction.
   */
  private void settleSwaps() throws IOException {
    Set<Long> swaps = bases(SegmentPaths.LOG + SwapFiles.SWAP);
    for (long base : swaps) {
      if (start.cleanShutdown() && isCovered(base)) {
        volume.delete(SwapFiles.suffixed(paths(base).log(), SwapFiles.SWAP));
      }
    }
    if (!swaps.isEmpty()) {
      LogFolder.inspect(volume, log.folder());
      volume.syncDirectory(log.folder());
      take(volume.list(log.folder()));
    }
  }

  /** Whether the log is whole without a segment that starts at this offset. */
  private boolean isCovered(long offset) throws IOException {
    Long next = logs.ceiling(offset);
    if (next != null && next <= Math.max(offset, start.logStartOffset())) {
      return true;
    }
    for (long base : logs.headSet(offset, false).reversed()) {
      End end = endOf(base, Long.MAX_VALUE);
      if (end != null && end.batch().nextOffset() > offset) {
        return true;
      }
    }
    return false;
  }

  /** Returns an offset such that later segments are stale if they start below it. */
  private long staleEnd(long base, long next) throws IOException {
    End end = endOf(base, Long.MAX_VALUE);
    long offset = end == null ? base : end.batch().nextOffset();

    if (offset > next && !covers(base, next, offset)) {
      return next;
    }
    // Below the cleaned offset, a gap may come from Kafka's compaction.
    boolean mayBeLast = mayHaveClosedAt(offset) && offset >= start.cleanedOffset();
    return mayBeLast && (firstOf(base) == null || !goesOnAt(offset)) ? Long.MAX_VALUE : offset;
  }

  /** A clean shutdown leaves the recovery point at the log end offset, or at the last record. */
  private boolean mayHaveClosedAt(long offset) {
    long point = start.recoveryPoint();
    return start.cleanShutdown()
        && offset > 0
        && (offset == point || (point > 0 && offset == point + 1));
  }

  private boolean goesOnAt(long offset) throws IOException {
    End end = logs.contains(offset) ? endOf(offset, Long.MAX_VALUE) : null;
    return hasCurrentSegmentAt(offset)
        || (end != null && mayHaveClosedAt(end.batch().nextOffset()));
  }

  /**
   * Whether a segment starts at the offset and is not left over from before a truncation. A
   * leftover has an earlier leader epoch.
   */
  private boolean hasCurrentSegmentAt(long offset) throws IOException {
    if (!logs.contains(offset)) {
      return false;
    }
    RecordBatch first = firstOf(offset);
    return first == null || !hasDiverged(first);
  }

  private @Nullable RecordBatch firstOf(long base) throws IOException {
    try (VolumeFile file = volume.open(paths(base).log(), OpenMode.READ)) {
      return new BatchScanner(file, 0, file.size()).next();
    }
  }

  private boolean hasDiverged(RecordBatch batch) {
    int epoch = batch.partitionLeaderEpoch();
    return epoch >= 0 && epoch < epochs.epochAt(batch.lastOffset()).orElse(epoch);
  }

  /**
   * Whether a segment that overlaps the next has replaced it, by compaction or after a truncation.
   * The overlap alone is no proof, because no checksum covers the last offset.
   */
  private boolean covers(long base, long next, long offset) throws IOException {
    boolean isCompacted = offset <= start.cleanedOffset();
    End end = endOf(base, base);
    if (end == null
        || end.batch().nextOffset() != offset
        || hasDiverged(end.batch())
        || wasShortened(base, offset)
        || (!isCompacted
            && base < start.logStartOffset()
            && hasCurrentSegmentAt(start.logStartOffset()))) {
      return false;
    }

    return end.before() > next
        || end.before() == end.batch().baseOffset()
        || (logs.contains(offset) && !endsWithOther(next, end.batch()));
  }

  /**
   * Whether compaction has since moved a deleted segment's last offsets to the segment that now
   * starts the log. That segment then has no batch where the two overlap.
   */
  private boolean wasShortened(long base, long endOffset) throws IOException {
    for (long later : logs.subSet(base, false, endOffset, false)) {
      RecordBatch first = later <= start.logStartOffset() ? firstOf(later) : null;
      if (first != null && first.baseOffset() >= endOffset && !hasDiverged(first)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether the contiguous segments from {@code base} end in a different batch with the same end
   * offset as {@code batch}.
   */
  private boolean endsWithOther(long base, RecordBatch batch) throws IOException {
    End end = logs.contains(base) ? endOf(base, Long.MAX_VALUE) : null;
    while (end != null && end.batch().nextOffset() < batch.nextOffset()) {
      long next = end.batch().nextOffset();
      end = logs.contains(next) ? endOf(next, Long.MAX_VALUE) : null;
    }
    if (end == null
        || end.batch().nextOffset() > batch.nextOffset()
        || hasDiverged(end.batch())
        || end.batch().crc() == batch.crc()) {
      return false;
    }
    boolean isRewritten =
        !batch.isLegacy()
            && (batch.recordCount() < end.batch().recordCount() || batch.hasDeleteHorizon());
    return !isRewritten || end.batch().maxTimestamp() != batch.maxTimestamp();
  }

  /** Scans a segment from an offset to its last batch. Returns null if that batch is not intact. */
  private @Nullable End endOf(long base, long fromOffset) throws IOException {
    SegmentPaths paths = paths(base);
    try (VolumeFile file = volume.open(paths.log(), OpenMode.READ)) {
      long size = file.size();
      long position =
          volume.exists(paths.offsetIndex())
              ? new BatchLocator(volume, paths, file, size).startFor(fromOffset, Integer.MAX_VALUE)
              : 0;
      BatchScanner scanner = new BatchScanner(file, position, size);
      long before = base;
      for (RecordBatch batch = scanner.next();
          batch != null && batch.lastOffset() >= before;
          batch = scanner.next()) {
        if (scanner.end() == size) {
          return scanner.hasValidChecksum() ? new End(batch, before) : null;
        }
        before = batch.nextOffset();
      }
      return null;
    }
  }

  /**
   * Moves stale segments aside, and deletes the range's producer snapshots, which may be stale too.
   */
  private void setAside(long base, long endOffset, Set<Long> stale) throws IOException {
    for (long offset : bases(SegmentPaths.PRODUCER_SNAPSHOT).subSet(base + 1, endOffset)) {
      volume.delete(paths(offset).producerSnapshot());
    }
    for (long offset : stale) {
      LogFolder.deleteIndexes(volume, paths(offset));
    }
    List<String> names =
        stale.stream()
            .filter(logs::contains)
            .map(it -> String.valueOf(paths(it).log().getFileName()))
            .toList();
    Quarantine.setAsideStale(volume, log.folder(), names);
    take(volume.list(log.folder()));
  }

  private void take(List<Volume.Entry> listed) {
    entries = listed;

    logs = bases(SegmentPaths.LOG);
  }

  private NavigableSet<Long> bases(String suffix) {
    return MissingSegments.bases(entries.stream().map(Volume.Entry::name).toList(), suffix);
  }

  private SegmentPaths paths(long base) {
    return new SegmentPaths(log.folder(), base);
  }
}
