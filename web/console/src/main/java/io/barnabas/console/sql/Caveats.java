package io.barnabas.console.sql;

import io.barnabas.console.schema.Decoded;
import io.barnabas.console.schema.Undecoded;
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

  private Undecoded undecoded = Undecoded.NONE;

  void note(Decoded decoded) {
    undecoded = undecoded.and(decoded);
    if (decoded instanceof Decoded.Misfit) {
      note(Kind.UNDECODABLE);
    }
  }

  Undecoded undecoded() {
    return undecoded;
  }

  void note(Kind kind) {
    counts.merge(kind, 1L, Long::sum);
  }

  Map<Kind, Long> counts() {
    return counts;
  }
}
