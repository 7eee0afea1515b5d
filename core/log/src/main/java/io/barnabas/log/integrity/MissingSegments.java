package io.barnabas.log.integrity;

import io.barnabas.environment.Internal;
import io.barnabas.environment.Volume;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.StartPoint;
import io.barnabas.log.directory.MetaProperties;
import io.barnabas.log.segment.SegmentPaths;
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
 * Notices segments whose log file was removed. Loading clears their traces away, so the finding is
 * kept in the partition's folder until that is replaced or salvaged. Blocking.
 */
public final class MissingSegments {
  /** The name of the file with the finding. */
  public static final String FILE_NAME = "missing-segments";

  private static final String FINDING_END = " is missing";

  /** The file's format: the folder, then this, an offset, and {@link #FINDING_END}. */
  private static final String FINDING_START = ": the segment with offset ";

  private static final Pattern STORED =
      Pattern.compile(".*" + FINDING_START + "(\\d{1,18})" + FINDING_END);

  private MissingSegments() {}

  /**
   * @deprecated the product uses {@link #locate}
   */
  @Deprecated
  public static Optional<String> find(
      Volume volume, Path folder, StartPoint start, LeaderEpochs epochs) throws IOException {
    return find(volume, folder, volume.list(folder), start, epochs);
  }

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
    Optional<String> finding =
        firstMissing(names, startOffset)
            .filter(
                offset ->
                    offset == startOffset
                        || start.cleanShutdown()
                        || offset < start.recoveryPoint())
            .map(offset -> folder + FINDING_START + offset + FINDING_END);
    if (finding.isPresent()) {
      volume.replace(marker, StandardCharsets.UTF_8.encode(finding.get()));
    }
    return finding;
  }

  /**
   * Looks at the entries of a folder before it is loaded.
   *
   * @param epochs as in their file. It is trimmed before retention removes a segment
   */
  @Internal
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

  /** Whether the file names a segment at an offset or later. */
  static boolean isNotedFrom(Volume volume, Path folder, long offset) throws IOException {
    Path marker = folder.resolve(FILE_NAME);
    return volume.exists(marker)
        && offsetIn(StandardCharsets.UTF_8.decode(volume.readFully(marker))) >= offset;
  }

  /** -1 if the file's content names none. */
  private static long offsetIn(CharSequence content) {
    Matcher stored = STORED.matcher(content);
    return stored.matches() ? Long.parseLong(stored.group(1)) : -1;
  }

  /** Durably: the segments are back, or given up. */
  @Internal
  public static void forget(Volume volume, Path folder) throws IOException {
    volume.delete(folder.resolve(FILE_NAME));
    volume.syncDirectory(folder);
  }

  /** The log's first, or one whose index is left. The last is missed by the recovery point. */
  private static Optional<Long> firstMissing(List<String> names, long startOffset) {
    NavigableSet<Long> logs = bases(names, SegmentPaths.LOG);
    if (logs.isEmpty() || logs.last() <= startOffset) {
      return Optional.empty();
    }
    NavigableSet<Long> deleted = bases(names, SegmentPaths.LOG + SwapFiles.DELETED);
    NavigableSet<Long> indexes = bases(names, SegmentPaths.OFFSET_INDEX);
    // Compaction leaves a deleted file too, but beside the index of the segment that replaces it.
    boolean isStartDeleted =
        deleted.floor(startOffset) != null && indexes.floor(startOffset) == null;
    if (logs.first() > startOffset && !isStartDeleted) {
      return Optional.of(startOffset);
    }
    return indexes.tailSet(startOffset).stream()
        .filter(base -> !logs.contains(base) && logs.higher(base) != null)
        .findFirst();
  }

  /**
   * @deprecated a {@link Corruption} has a type
   */
  @Deprecated
  public static boolean isFinding(String finding) {
    return finding.endsWith(FINDING_END);
  }

  /** The base offsets of the files that have a suffix. */
  public static NavigableSet<Long> bases(List<String> names, String suffix) {
    NavigableSet<Long> bases = new TreeSet<>();
    names.forEach(name -> SegmentPaths.baseOffsetOf(name, suffix).ifPresent(bases::add));
    return bases;
  }

  /**
   * A file that is gone from a log directory that is there is corruption, and no failure of the
   * disk.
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
