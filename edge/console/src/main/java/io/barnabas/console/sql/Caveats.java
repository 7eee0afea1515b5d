package io.barnabas.console.sql;

import java.util.EnumMap;
import java.util.Map;

/** Counts what a query's rows do not show by themselves. */
final class Caveats {
  enum Kind {
    /** A key, value or header was read as hexadecimal digits. */
    BINARY,
    /** The topic's schema does not fit a value. */
    UNDECODABLE,
    /** A value was to be added up or ranked against a number, and was left out. */
    NOT_A_NUMBER
  }

  private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);

  void note(Kind kind) {
    counts.merge(kind, 1L, Long::sum);
  }

  Map<Kind, Long> counts() {
    return counts;
  }
}
