package io.barnabas.log.segment;

import io.barnabas.environment.Volume;
import io.barnabas.log.SegmentPaths;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lists what a partition's folder contains.
 *
 * @param segmentBytes size of the log file of each segment, by base offset
 * @param offsetIndexes base offsets of the segments that have an offset index file
 * @param timeIndexes base offsets of the segments that have a time index file
 * @param transactionIndexes base offsets of the segments that have a transaction index, or should
 *     have
 * @param snapshots offsets of the producer snapshots
 */
public record LogFolder(
    Path path,
    NavigableMap<Long, Long> segmentBytes,
    NavigableSet<Long> offsetIndexes,
    NavigableSet<Long> timeIndexes,
    NavigableSet<Long> transactionIndexes,
    NavigableSet<Long> snapshots) {

  private static final List<String> LEFT_OVER =
      List.of(SwapFiles.DELETED, SwapFiles.CLEANED, SwapFiles.SWAP, ".tmp");

  /** Looks into a folder, and clears away what a crash left half done. */
  public static LogFolder inspect(Volume volume, Path path) throws IOException {
    return inspect(volume, path, volume.list(path));
  }

  /** Inspects a folder that was listed just now. */
  public static LogFolder inspect(Volume volume, Path path, List<Volume.Entry> listed)
      throws IOException {
    List<Volume.Entry> entries = completeSwaps(volume, path, listed) ? volume.list(path) : listed;
    LogFolder folder =
        new LogFolder(
            path,
            new TreeMap<>(),
            new TreeSet<>(),
            new TreeSet<>(),
            new TreeSet<>(),
            new TreeSet<>());
    for (Volume.Entry entry : entries) {
      folder.note(volume, entry);
    }
    folder.deleteOrphans(volume);
    return folder;
  }

  /** Completes the swaps of cleaned segments that were decided; true if there were any. */
  private static boolean completeSwaps(Volume volume, Path path, List<Volume.Entry> entries)
      throws IOException {
    List<Long> swaps = bases(entries, SegmentPaths.LOG + SwapFiles.SWAP);
    for (long base : swaps) {
      new SwapFiles(new SegmentPaths(path, base)).resume(volume, bases(entries, SegmentPaths.LOG));
    }
    return !swaps.isEmpty();
  }

  private static List<Long> bases(List<Volume.Entry> entries, String suffix) {
    List<Long> bases = new ArrayList<>();
    for (Volume.Entry entry : entries) {
      SegmentPaths.baseOffsetOf(entry.name(), suffix).ifPresent(bases::add);
    }
    return bases;
  }

  private void note(Volume volume, Volume.Entry entry) throws IOException {
    String name = entry.name();
    for (String suffix : LEFT_OVER) {
      if (name.endsWith(suffix)) {
        volume.delete(path.resolve(name));
        return;
      }
    }
    SegmentPaths.baseOffsetOf(name, SegmentPaths.LOG)
        .ifPresent(base -> segmentBytes.put(base, entry.sizeBytes()));
    noteBase(name, SegmentPaths.OFFSET_INDEX, offsetIndexes);
    noteBase(name, SegmentPaths.TIME_INDEX, timeIndexes);
    noteBase(name, SegmentPaths.TRANSACTION_INDEX, transactionIndexes);
    noteBase(name, SegmentPaths.ABORT_MARK, transactionIndexes);
    noteBase(name, SegmentPaths.PRODUCER_SNAPSHOT, snapshots);
  }

  private static void noteBase(String name, String suffix, NavigableSet<Long> bases) {
    SegmentPaths.baseOffsetOf(name, suffix).ifPresent(bases::add);
  }

  /** Index files without a log file are of a segment whose deletion was cut short. */
  private void deleteOrphans(Volume volume) throws IOException {
    NavigableSet<Long> indexed = new TreeSet<>(offsetIndexes);
    indexed.addAll(timeIndexes);
    indexed.addAll(transactionIndexes);
    indexed.removeAll(segmentBytes.keySet());
    for (long base : indexed) {
      deleteIndexes(volume, paths(base));
    }
  }

  /** Whether a segment's indexes are there. */
  public boolean isIndexed(long base) {
    return offsetIndexes.contains(base) && timeIndexes.contains(base);
  }

  public SegmentPaths paths(long baseOffset) {
    return new SegmentPaths(path, baseOffset);
  }

  /** Deletes the segments from a base offset on, the last first so that a failure leaves no gap. */
  public void deleteSegmentsFrom(Volume volume, long baseOffset) throws IOException {
    NavigableMap<Long, Long> tail = segmentBytes.tailMap(baseOffset, true);
    while (!tail.isEmpty()) {
      deleteSegment(volume, paths(tail.lastKey()));
      tail.pollLastEntry();
    }
  }

  /**
   * Deletes the segments that lie wholly below an offset, in memory too. Durably: nobody syncs them
   * any more, and one that came back without its content would look like a loss.
   */
  public void deleteSegmentsBelow(Volume volume, long offset) throws IOException {
    Long first = segmentBytes.floorKey(offset);
    if (first == null) {
      return;
    }
    NavigableMap<Long, Long> head = segmentBytes.headMap(first, false);
    if (head.isEmpty()) {
      return;
    }
    for (long base : head.keySet()) {
      deleteSegment(volume, paths(base));
    }
    volume.syncDirectory(path);
    head.clear();
  }

  /** Deletes the snapshots above an offset, durably: what they tell of is not there. */
  public void deleteSnapshotsAbove(Volume volume, long offset) throws IOException {
    NavigableSet<Long> above = snapshots.tailSet(offset, false);
    for (long snapshot : above) {
      volume.delete(paths(snapshot).producerSnapshot());
    }
    if (!above.isEmpty()) {
      volume.syncDirectory(path);
    }
    above.clear();
  }

  /** Gives a partition's folder another name, so that a crash does not undo it. */
  public static void moveDurably(Volume volume, Path folder, Path renamed) throws IOException {
    volume.move(folder, renamed);
    Path parent = folder.getParent();
    if (parent != null) {
      volume.syncDirectory(parent);
    }
  }

  /** Deletes a segment's files, the log file first, so that a crash leaves orphans at most. */
  public static void deleteSegment(Volume volume, SegmentPaths paths) throws IOException {
    volume.delete(paths.log());
    deleteIndexes(volume, paths);
  }

  public static void deleteIndexes(Volume volume, SegmentPaths paths) throws IOException {
    volume.delete(paths.offsetIndex());
    volume.delete(paths.timeIndex());
    deleteTransactionIndex(volume, paths);
  }

  static void deleteTransactionIndex(Volume volume, SegmentPaths paths) throws IOException {
    volume.delete(paths.abortMark());
    volume.delete(paths.transactionChecksum());
    volume.delete(paths.transactionIndex());
  }
}
