package io.barnabas.cli.ship;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** Tells a log's rotated files from other logs with names like {@code worker-2.log}. */
final class Siblings {
  private final Path log;
  private final Set<Path> reported = new HashSet<>();

  private List<Path> unreadable = List.of();

  Siblings(Path log) {
    this.log = log;
  }

  /**
   * The files that belong to the log. One with an ambiguous name does if it holds the place. Else
   * it must be younger than the place, and the log must rotate by such names, or the number be too
   * long for counting instances. A numbered archive does unless the log has just rotated to another
   * kind of name.
   */
  List<Generation> own(List<Generation> candidates, Place place) throws IOException {
    Optional<Generation> holder = holder(candidates, place);
    boolean rotatesByNumber = holder.flatMap(file -> file.ambiguousNumber(log)).isPresent();
    boolean rotatesOtherwise =
        candidates.stream().anyMatch(file -> isClearlyRotatedSince(file, place));
    List<Generation> own = new ArrayList<>();
    reported.retainAll(candidates.stream().map(Generation::path).toList());
    for (Generation file : candidates) {
      Optional<String> number = rotatesOtherwise ? file.number(log) : file.ambiguousNumber(log);
      if (number.isEmpty()
          || holder.equals(Optional.of(file))
          || (isYounger(file, place)
              && number.get().matches(rotatesByNumber ? "\\d+" : "\\d{4,}"))) {
        own.add(file);
      } else if (file.modifiedMs() > place.modifiedMs() && reported.add(file.path())) {
        LoggerFactory.getLogger(Siblings.class)
            .warn(
                "Not shipping {}: it looks like another log. If it is a rotated {}, use --numbered-rotation",
                file.path(),
                log.getFileName());
      }
    }
    return own;
  }

  /** Warns of files that may have unshipped lines and can't be read; returns the new ones. */
  List<Path> reportUnreadable(Place place) throws IOException {
    List<Path> known = unreadable;
    unreadable = Generation.unreadableSince(log, place.modifiedMs());
    List<Path> news = unreadable.stream().filter(file -> !known.contains(file)).toList();
    for (Path file : news) {
      LoggerFactory.getLogger(Siblings.class)
          .warn("Not shipping {}, so lines may be missing: only .gz and .zip can be read", file);
    }
    return news;
  }

  /** A place at a file's start has the time of an earlier file, which says nothing. */
  private boolean isClearlyRotatedSince(Generation file, Place place) {
    return place.offset() > 0
        && file.modifiedMs() >= place.modifiedMs()
        && file.number(log).isEmpty();
  }

  private static boolean isYounger(Generation file, Place place) {
    return file.createdMs() >= place.modifiedMs();
  }

  /** Logs of one program may begin alike, so the inode and a clear name count first. */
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
