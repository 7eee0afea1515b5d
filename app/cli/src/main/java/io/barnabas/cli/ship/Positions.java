package io.barnabas.cli.ship;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.barnabas.client.Json;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is saved of a log: a position for each of its recent files.
 *
 * @param doneMs files without a position are done with, unless they were changed after this time
 */
record Positions(List<Position> files, long doneMs) {
  /**
   * @param doneBytes the file's size if it was shipped to its end, or else -1
   * @param isLive whether the file had the log's name
   */
  record Position(Place place, String inode, long modifiedMs, long doneBytes, boolean isLive) {
    boolean isDoneWith(Generation file) {
      return doneBytes == file.sizeBytes()
          && modifiedMs == file.modifiedMs()
          && inode.equals(file.inode());
    }
  }

  /** Also has the fields of the single position that releases before 0.8.0 saved. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Stored(
      @Nullable List<Position> files,
      long doneMs,
      long offset,
      int head,
      int tail,
      List<Integer> lastLines,
      String inode,
      long modifiedMs) {}

  static Positions parse(ByteBuffer json) {
    Stored it = Json.reader(Stored.class).deserialize(json);
    if (it.files() != null) {
      return new Positions(it.files(), it.doneMs());
    }
    Place place = new Place(it.offset(), it.head(), it.tail(), List.of(), it.lastLines());
    return new Positions(
        it.offset() == 0
            ? List.of()
            : List.of(new Position(place, it.inode(), it.modifiedMs(), -1, true)),
        it.modifiedMs());
  }
}
