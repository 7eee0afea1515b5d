package io.barnabas.mirror;

import io.barnabas.protocol.mirror.Difference;
import io.barnabas.protocol.mirror.Difference.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A line of a link's report.
 *
 * @param name the resource's name, or {@code *} for all resources of this kind
 */
record Note(String kind, String name, String reason) {
  private static final int MAX_OF_KIND = 200;
  private static final int MAX_DIFFERENCES = 2_000;
  private static final int MAX_NAME_CHARS = 500;

  /** Formats the notes. Notes beyond the limit for their kind are only counted. */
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

  Difference as(Severity severity, String topic) {
    return new Difference(severity, topic, line());
  }

  /** Returns the most severe differences, plus an entry that counts any that were omitted. */
  static List<Difference> worst(Stream<Difference> all) {
    List<Difference> sorted =
        all.sorted(Comparator.comparing(Difference::severity).reversed()).toList();
    if (sorted.size() <= MAX_DIFFERENCES) {
      return sorted;
    }
    String rest = sorted.size() - MAX_DIFFERENCES + " more differences are not listed";
    return Stream.concat(
            sorted.stream().limit(MAX_DIFFERENCES),
            Stream.of(new Difference(Severity.REMARK, "", rest)))
        .toList();
  }

  String line() {
    String shown =
        name.length() > MAX_NAME_CHARS ? name.substring(0, MAX_NAME_CHARS) + "..." : name;
    return kind + (name.equals("*") ? "" : " " + shown) + ": " + reason;
  }
}
