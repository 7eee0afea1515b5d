package io.barnabas.cli.ship;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds where a log goes on after it was rotated, truncated or edited.
 *
 * @param rotated the files that were rotated away, the oldest first
 * @param live the file that has the log's name now
 */
record Trail(List<Generation> rotated, Optional<Generation> live) {
  /**
   * A file that may have something to ship.
   *
   * @param isFinished whether a later file is being written
   */
  record Lead(Generation file, Place from, boolean isFinished) {}

  /** Whether nothing was rotated between two looks. */
  boolean hasSameFilesAs(Trail other) {
    return rotated.equals(other.rotated)
        && live.map(Generation::inode).equals(other.live.map(Generation::inode));
  }

  /** The files from the place on, in their order. */
  List<Lead> from(Place place) throws IOException {
    List<Generation> files = new ArrayList<>(rotated);
    files.removeIf(file -> file.modifiedMs() < place.modifiedMs());
    live.ifPresent(files::add);
    Optional<Generation> holder = holder(files, place);
    if (holder.isPresent()) {
      return leads(files.subList(files.indexOf(holder.get()), files.size()), place);
    }
    for (Generation file : place.offset() == 0 ? List.<Generation>of() : files) {
      try (LineFile lines = new LineFile(file)) {
        Optional<Place> moved = lines.find(place);
        if (moved.isPresent()) {
          return leads(files.subList(files.indexOf(file), files.size()), moved.get());
        }
      }
    }
    files.removeIf(file -> rotated.contains(file) && file.modifiedMs() == place.modifiedMs());
    return leads(files, Place.after(place.modifiedMs()));
  }

  /**
   * The file that has the place as it was. Of several it is the one with the same inode, else the
   * oldest.
   */
  private Optional<Generation> holder(List<Generation> files, Place place) throws IOException {
    for (Generation file :
        files.stream()
            .sorted(Comparator.comparing(one -> !one.inode().equals(place.inode())))
            .toList()) {
      try (LineFile lines = new LineFile(file)) {
        if (lines.holds(place)
            || (rotated.contains(file) && lines.endsBefore(place) && lines.find(place).isEmpty())) {
          return Optional.of(file);
        }
      }
    }
    return Optional.empty();
  }

  private static List<Lead> leads(List<Generation> files, Place first) {
    return IntStream.range(0, files.size())
        .mapToObj(
            i ->
                new Lead(
                    files.get(i),
                    i == 0 ? first : Place.after(first.modifiedMs()),
                    files.stream().skip(i + 1L).anyMatch(later -> later.sizeBytes() > 0)))
        .toList();
  }
}
