package io.barnabas.conformance.answers;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * Names for what each broker makes up: ids, hosts, epochs. An answer shows the name, and a later
 * question of the same script may use it. Where sequences share a cluster, {@code ~} in a name
 * stands for the prefix of this one.
 */
final class Aliases {
  private static final AtomicInteger SEQUENCES = new AtomicInteger();
  private static final Pattern PREFIX = Pattern.compile("seq\\d{7}-");

  private final String prefix;
  private final Map<String, String> names = new HashMap<>();
  private final Map<String, String> values = new HashMap<>();
  private final Map<String, Integer> counts = new HashMap<>();

  /**
   * @param prefix empty for a script that has its broker to itself
   */
  Aliases(String prefix) {
    this.prefix = prefix;
  }

  static String newPrefix() {
    return "seq%07d-".formatted(SEQUENCES.incrementAndGet());
  }

  boolean hasPrefix() {
    return !prefix.isEmpty();
  }

  boolean isOfAnotherSequence(String text) {
    return !text.contains(prefix) && PREFIX.matcher(text).find();
  }

  String withoutPrefix(String text) {
    return hasPrefix() ? text.replace(prefix, "~") : text;
  }

  /** The name of a value: its kind, and a number by the order in which they came up. */
  String nameOf(String kind, String value) {
    return names.computeIfAbsent(
        kind + value,
        _ -> {
          String name = kind + "-" + counts.merge(kind, 1, Integer::sum);
          values.put(name, value);
          return name;
        });
  }

  /** The value that the broker gave this name to; what is no name stands for itself. */
  String valueOf(String nameOrValue) {
    return values.getOrDefault(
        nameOrValue, hasPrefix() ? nameOrValue.replace("~", prefix) : nameOrValue);
  }

  /** Gives a name to a value that changes. */
  void define(String name, String value) {
    values.put(name, value);
  }
}
