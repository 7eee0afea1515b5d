package io.barnabas.log.integrity;

import io.barnabas.environment.Volume;
import io.barnabas.log.Corruption;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.StartPoint;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.log.segment.SwapFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects segments whose log file was removed. Loading the log erases the evidence, so the finding
 * is stored in the partition's folder until the folder is replaced or salvaged. Blocking.
 */
public final class MissingSegments {
  /** The file that records a missing segment. */
  public static final String FILE_NAME = "missing-segments";

  private static final String FINDING_END = " is missing";

  /** The file holds the folder's path, this text, an offset, and {@link #FINDING_END}. */
  private static final String FINDING_START = ": the segment with offset ";

  private static final Pattern STORED =
      Pattern.compile(".*" + FINDING_START + "(\\d{1,18})" + FINDING_END);

  private MissingSegments() {}

  private static Optional<String> find(
      Volume volume, Path folder, List<Volume.Entry> entries, StartPoint start, LeaderEpochs epochs)
      throws IOException {
    List<String> names = new ArrayList<>(entries.size());
    boolean hasSwap = false;
    for (Volume.Entry entry : entries) {
      names.add(entry.name());
      hasSwap |= entry.name().endsWith(SwapFiles.SWAP);
    }
    Path marker = folder.resolve(FILE_NAME);
    if (names.contains(FILE_NAME)) {
      return Optional.of(StandardCharsets.UTF_8.decode(volume.readFully(marker)).toString());
    }
    if (epochs.latest().isEmpty() || hasSwap) {
      return Optional.empty();
    }
    long startOffset = Math.max(start.logStartOffset(), epochs.entries().getFirst().startOffset());
    Optional<Long> missing =
        firstMissing(names, startOffset)
            .filter(
                offset ->
                    offset == startOffset
                        || start.cleanShutdown()
                        || offset < start.recoveryPoint());
    return missing.isEmpty() ? Optional.empty() : Optional.of(note(volume, folder, missing.get()));
  }

  /** Writes the marker file for a missing segment, and returns its text. */
  public static String note(Volume volume, Path folder, long offset) throws IOException {
    String finding = folder + FINDING_START + offset + FINDING_END;
    volume.replace(folder.resolve(FILE_NAME), StandardCharsets.UTF_8.encode(finding));
    return finding;
  }

  /**
   * Looks for missing segments in a folder's listing, before the log is loaded.
   *
   * @param epochs the content of the leader epoch checkpoint, which is trimmed before retention
   *     deletes a segment
   */
  public static Optional<Corruption> locate(
      Volume volume, Path folder, List<Volume.Entry> entries, StartPoint start, LeaderEpochs epochs)
      throws IOException {
    Optional<String> finding = find(volume, folder, entries, start, epochs);
    if (finding.isEmpty()) {
      return Optional.empty();
    }
    long offset = offsetIn(finding.get());
    if (offset < 0) {
      return Optional.of(new Corruption.WholeLog(finding.get()));
    }

    Long before = SegmentPatch.logFiles(volume, folder).floorKey(offset);
    return Optional.of(
        before == null
            ? new Corruption.MissingStart(offset, finding.get())
            : new Corruption.InSegment(offset, finding.get()));
  }

  /** Whether the marker file records a missing segment at or after the offset. */
  static boolean isNotedFrom(Volume volume, Path folder, long offset) throws IOException {
    Path marker = folder.resolve(FILE_NAME);
    return volume.exists(marker)
        && offsetIn(StandardCharsets.UTF_8.decode(volume.readFully(marker))) >= offset;
  }

  /** Parses the offset from the marker file's content; -1 if there is none. */
  private static long offsetIn(CharSequence content) {
    Matcher stored = STORED.matcher(content);
    return stored.matches() ? Long.parseLong(stored.group(1)) : -1;
  }

  /** Durably deletes the marker file, once the segments are restored or given up. */
  public static void forget(Volume volume, Path folder) throws IOException {
    volume.delete(folder.resolve(FILE_NAME));
    volume.syncDirectory(folder);
  }

  /**
   * Finds a missing first segment, or a segment of which only the index remains. A missing last
   * segment is detected by the recovery point instead.
   */
  private static Optional<Long> firstMissing(List<String> names, long startOffset) {
    NavigableSet<Long> logs = bases(names, SegmentPaths.LOG);
    if (logs.isEmpty() || logs.last() <= startOffset) {
      return Optional.empty();
    }
    NavigableSet<Long> deleted = bases(names, SegmentPaths.LOG + SwapFiles.DELETED);
    NavigableSet<Long> indexes = bases(names, SegmentPaths.OFFSET_INDEX);
    // Compaction also leaves a .deleted file, but then the replacement segment's index exists.
    boolean isStartDeleted =
        deleted.floor(startOffset) != null && indexes.floor(startOffset) == null;
    if (logs.first() > startOffset && !isStartDeleted) {
      return Optional.of(startOffset);
    }
    return indexes.tailSet(startOffset).stream()
        .filter(base -> !logs.contains(base) && logs.higher(base) != null)
        .findFirst();
  }

  /** The base offsets of the files with the given suffix. */
  public static NavigableSet<Long> bases(List<String> names, String suffix) {
    NavigableSet<Long> bases = new TreeSet<>();
    names.forEach(name -> SegmentPaths.baseOffsetOf(name, suffix).ifPresent(bases::add));
    return bases;
  }

  /**
   * Converts a missing file into corruption if its log directory still exists, since the disk has
   * then not failed.
   */
  public static IOException explain(Volume volume, SegmentPaths paths, NoSuchFileException missing)
      throws IOException {
    return volume.exists(paths.folder().resolveSibling(MetaProperties.FILE_NAME))
        ? new MalformedFileException(
            Corruption.of(
                Path.of(String.valueOf(missing.getFile())),
                paths.folder() + ": " + missing.getFile() + FINDING_END))
        : missing;
  }
}
