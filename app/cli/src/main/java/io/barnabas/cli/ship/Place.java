package io.barnabas.cli.ship;

import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Says how far a file is shipped, by what is in it: names and inodes change.
 *
 * @param offset of the next byte to ship
 * @param head checksum of the file's first bytes
 * @param tail checksum of the bytes before the offset
 * @param firstLines checksums of the file's first lines
 * @param lastLines checksums of the last lines shipped, the oldest first
 */
record Place(long offset, int head, int tail, List<Integer> firstLines, List<Integer> lastLines) {
  static final Place START = new Place(0, 0, 0, List.of(), List.of());
  private static final int FEW_LINES = 4;

  /** Whether its lines differ enough to identify a file. Lines that repeat are found in any. */
  boolean isTelling() {
    List<Integer> lines = lastLines.isEmpty() ? firstLines : lastLines;
    int distinct = Set.copyOf(lines).size();
    return distinct > 1 && 2 * distinct > lines.size();
  }

  /** Whether one of its first lines stands out, so that they are no mere repetition. */
  boolean hasSingularLine() {
    return firstLines.size() > 1
        && firstLines.stream().anyMatch(it -> Collections.frequency(firstLines, it) == 1);
  }

  /** Without what only serves to follow an edit. */
  Place brief() {
    List<Integer> lines = lastLines.isEmpty() ? firstLines : lastLines;
    return new Place(
        offset,
        head,
        tail,
        List.of(),
        lines.subList(Math.max(0, lines.size() - FEW_LINES), lines.size()));
  }
}
