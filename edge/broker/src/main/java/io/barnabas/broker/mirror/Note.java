package io.barnabas.broker.mirror;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A line of a link's report.
 *
 * @param name {@code *} for all of the kind
 */
record Note(String kind, String name, String reason) {
  private static final int MAX_OF_KIND = 200;
  private static final int MAX_NAME_CHARS = 500;

  /** Counts those that are too many. */
  static List<String> lines(Stream<Note> notes) {
    Map<String, Integer> counts = new TreeMap<>();
    List<String> lines = new ArrayList<>();
    notes.forEach(
        it -> {
          if (counts.merge(it.kind, 1, Integer::sum) <= MAX_OF_KIND) {
            lines.add(it.line());
          }
        });
    counts.forEach(
        (kind, count) -> {
          if (count > MAX_OF_KIND) {
            lines.add(kind + ": " + (count - MAX_OF_KIND) + " more are not listed");
          }
        });
    return List.copyOf(lines);
  }

  String line() {
    String shown =
        name.length() > MAX_NAME_CHARS ? name.substring(0, MAX_NAME_CHARS) + "..." : name;
    return kind + (name.equals("*") ? "" : " " + shown) + ": " + reason;
  }
}
