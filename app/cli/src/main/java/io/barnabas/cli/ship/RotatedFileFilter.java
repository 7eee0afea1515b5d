package io.barnabas.cli.ship;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Distinguishes a log's rotated files from unrelated logs with names like {@code worker-2.log}. */
final class RotatedFileFilter {
  /** A rotation number is either shorter than a port number or longer than a process id. */
  private static final int SHORT_DIGITS = 3;

  private static final int LONG_DIGITS = 8;

  private final Path log;
  private final Consumer<String> warnings;
  private final Set<Path> reported = new HashSet<>();

  private List<Path> unreadable = List.of();

  RotatedFileFilter(Path log, Consumer<String> warnings) {
    this.log = log;
    this.warnings = warnings;
  }

  /**
   * Returns the files that belong to the log. A file with an ambiguous name belongs if it contains
   * the saved position, or is newer than that position and has a plausible rotation number. A
   * numbered archive is ambiguous only if the log has just rotated to another naming scheme.
   */
  List<Generation> own(List<Generation> candidates, Place place) throws IOException {
    Optional<Generation> holder = holder(candidates, place);
    Optional<String> lastNumber = holder.flatMap(file -> file.ambiguousNumber(log));
    boolean rotatesOtherwise =
        candidates.stream().anyMatch(file -> isClearlyRotatedSince(file, place));
    List<Generation> own = new ArrayList<>();
    reported.retainAll(candidates.stream().map(Generation::path).toList());
    for (Generation file : candidates) {
      Optional<String> number = rotatesOtherwise ? file.number(log) : file.ambiguousNumber(log);
      if (number.isEmpty()
          || holder.equals(Optional.of(file))
          || (isYounger(file, place) && isOfRotation(number.get(), lastNumber))) {
        own.add(file);
      } else if (file.modifiedMs() > place.modifiedMs() && reported.add(file.path())) {
        warnings.accept(
            "Not shipping %s: it looks like another log. If it is a rotated %s, use --numbered-rotation"
                .formatted(file.path(), log.getFileName()));
      }
    }
    return own;
  }

  /**
   * Whether a number plausibly comes from rotation: it is too long for a port or process id, or
   * about as long as the last rotation's number.
   */
  private static boolean isOfRotation(String number, Optional<String> last) {
    int maxDigits = last.map(it -> Math.max(SHORT_DIGITS, it.length() + 1)).orElse(0);
    return number.matches("\\d+")
        && (number.length() <= maxDigits || number.length() >= LONG_DIGITS);
  }

  /** Warns once about each unreadable file that may contain unshipped lines. */
  void reportUnreadable(Place place) throws IOException {
    List<Path> known = unreadable;
    unreadable = Generation.unreadableSince(log, place.modifiedMs());
    unreadable.stream()
        .filter(file -> !known.contains(file))
        .map("Not shipping %s, so lines may be missing: only .gz and .zip can be read"::formatted)
        .forEach(warnings);
  }

  /** Ignores a saved position at offset 0, because its timestamp belongs to an earlier file. */
  private boolean isClearlyRotatedSince(Generation file, Place place) {
    return place.offset() > 0
        && file.modifiedMs() >= place.modifiedMs()
        && file.number(log).isEmpty();
  }

  private static boolean isYounger(Generation file, Place place) {
    return file.createdMs() >= place.modifiedMs();
  }

  /**
   * Finds the file that contains the saved position. A program's logs may start with the same
   * lines, so a matching inode and an unambiguous name take priority.
   */
  private Optional<Generation> holder(List<Generation> candidates, Place place) throws IOException {
    List<Generation> recent =
        candidates.stream().filter(file -> file.modifiedMs() >= place.modifiedMs()).toList();
    if (recent.stream().allMatch(file -> file.ambiguousNumber(log).isEmpty())) {
      return Optional.empty();
    }
    for (Generation file :
        recent.stream()
            .sorted(
                Comparator.comparing((Generation one) -> !one.inode().equals(place.inode()))
                    .thenComparing(one -> one.ambiguousNumber(log).isPresent()))
            .toList()) {
      boolean isSameFile = file.inode().equals(place.inode());
      if (isSameFile || isYounger(file, place)) {
        try (LineFile lines = new LineFile(file)) {
          if (isSameFile ? lines.find(place).isPresent() : lines.holds(place)) {
            return Optional.of(file);
          }
        }
      }
    }
    return Optional.empty();
  }
}
