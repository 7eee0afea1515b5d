package io.barnabas.console.sql;

import io.barnabas.console.schema.Decoded;
import io.barnabas.console.schema.Undecoded;
import java.util.EnumMap;
import java.util.Map;

/** Counts the data problems that affect a query's result but are not visible in its rows. */
final class QueryWarnings {
  enum Kind {
    /** A key, value or header was read as hexadecimal digits. */
    BINARY,
    /** A value does not match the topic's schema. */
    UNDECODABLE,
    /** A non-numeric value was skipped in a sum or numeric comparison. */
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
