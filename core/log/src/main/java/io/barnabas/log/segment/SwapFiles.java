package io.barnabas.log.segment;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The files that take a cleaned segment into the log, under Kafka's names: written as {@code
 * .cleaned}, then {@code .swap}, then without a suffix. The log file is the last to become {@code
 * .swap} and the last to lose it. So a {@code .log.swap} that is there after a crash belongs to a
 * swap that was decided and is to be completed; without it, the other files are left-overs.
 *
 * <p>A second cleaned segment that starts at the end offset of the first belongs to the same swap.
 * It is put in place first, while the first's {@code .log.swap} still records the decision.
 *
 * @param target the segment whose place is taken
 */
public record SwapFiles(SegmentPaths target) {
  static final String CLEANED = ".cleaned";
  public static final String SWAP = ".swap";
  public static final String DELETED = ".deleted";

  public Path cleanedLog() {
    return suffixed(target.log(), CLEANED);
  }

  public Path cleanedOffsetIndex() {
    return suffixed(target.offsetIndex(), CLEANED);
  }

  public Path cleanedTimeIndex() {
    return suffixed(target.timeIndex(), CLEANED);
  }

  /** The files of another segment of the same log. */
  public SwapFiles at(long baseOffset) {
    return new SwapFiles(new SegmentPaths(target.folder(), baseOffset));
  }

  public static Path suffixed(Path file, String suffix) {
    return file.resolveSibling(file.getFileName() + suffix);
  }

  /** Deletes what an abandoned cleaning has written. Blocking. */
  public void discard(Volume volume) throws IOException {
    volume.delete(cleanedLog());
    volume.delete(cleanedOffsetIndex());
    volume.delete(cleanedTimeIndex());
  }

  /**
   * Puts the cleaned files in the place of the segments they were made from, the target among them.
   * The old log files get a name that readers do not know; who has them open reads on. Blocking.
   *
   * @return the old log files, to be deleted when nothing hurries
   */
  public List<Path> swap(Volume volume, List<SegmentPaths> replaced) throws IOException {
    decide(volume);
    return complete(volume, replaced);
  }

  /** As {@link #swap(Volume, List)}, with a second cleaned segment that starts at an offset. */
  public List<Path> swap(Volume volume, List<SegmentPaths> replaced, long secondBase)
      throws IOException {
    Map<Boolean, List<SegmentPaths>> isSecond =
        replaced.stream().collect(Collectors.partitioningBy(it -> it.baseOffset() >= secondBase));
    decide(volume);
    List<Path> doomed =
        new ArrayList<>(at(secondBase).swap(volume, isSecond.getOrDefault(true, List.of())));
    doomed.addAll(complete(volume, isSecond.getOrDefault(false, List.of())));
    return doomed;
  }

  private void decide(Volume volume) throws IOException {
    for (Path index : List.of(target.offsetIndex(), target.timeIndex())) {
      if (volume.exists(suffixed(index, CLEANED))) { // a crash may have interrupted this loop
        volume.move(suffixed(index, CLEANED), suffixed(index, SWAP));
      }
    }
    volume.move(cleanedLog(), suffixed(target.log(), SWAP));
    volume.syncDirectory(target.folder());
  }

  private List<Path> complete(Volume volume, List<SegmentPaths> replaced) throws IOException {
    List<Path> doomed = new ArrayList<>();
    LogFolder.deleteTransactionIndex(volume, target); // nothing that was aborted is left
    for (SegmentPaths paths : replaced) {
      Path old = suffixed(paths.log(), DELETED);
      // A placeholder must not overwrite a large file, whose blocks would be freed while appends
      // wait.
      if (volume.exists(old) && isOneEmptyBatch(volume, paths.log())) {
        old = suffixed(old, DELETED);
      }
      volume.move(paths.log(), old);
      doomed.add(old);
      if (!paths.equals(target)) {
        LogFolder.deleteIndexes(volume, paths);
        volume.delete(paths.producerSnapshot());
      }
    }
    for (Path file : List.of(target.offsetIndex(), target.timeIndex(), target.log())) {
      if (volume.exists(suffixed(file, SWAP))) {
        volume.move(suffixed(file, SWAP), file);
      }
    }
    volume.syncDirectory(target.folder());
    return doomed;
  }

  /**
   * Completes a swap that a crash cut short. What was replaced are the segments that begin within
   * the new one, which ends where they ended. Blocking.
   *
   * @param bases of the segments that are there
   */
  void resume(Volume volume, List<Long> bases) throws IOException {
    long endOffset = endOffset(volume);
    SwapFiles second = at(endOffset);
    if (endOffset > target.baseOffset() && second.isPlaceholder(volume)) {
      second.decide(volume);
      second.resume(volume, bases);
    }
    List<SegmentPaths> replaced =
        bases.stream()
            .filter(base -> base == target.baseOffset() || isWithin(base, endOffset))
            .map(base -> new SegmentPaths(target.folder(), base))
            .toList();
    for (Path old : complete(volume, replaced)) {
      volume.delete(old);
    }
  }

  private boolean isPlaceholder(Volume volume) throws IOException {
    return volume.exists(cleanedLog()) && isOneEmptyBatch(volume, cleanedLog());
  }

  private static boolean isOneEmptyBatch(Volume volume, Path file) throws IOException {
    try (VolumeFile log = volume.open(file, OpenMode.READ)) {
      return log.size() == RecordBatch.HEADER_BYTES;
    }
  }

  private boolean isWithin(long base, long endOffset) {
    return base > target.baseOffset() && base < endOffset;
  }

  private long endOffset(Volume volume) throws IOException {
    try (VolumeFile log = volume.open(suffixed(target.log(), SWAP), OpenMode.READ)) {
      BatchScanner scanner = new BatchScanner(log, 0, log.size());
      long endOffset = target.baseOffset();
      for (RecordBatch batch = scanner.next(); batch != null; batch = scanner.next()) {
        endOffset = batch.nextOffset();
      }
      return endOffset;
    }
  }
}
