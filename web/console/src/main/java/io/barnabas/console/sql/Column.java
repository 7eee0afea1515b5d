package io.barnabas.console.sql;

import static java.util.Locale.ROOT;

import org.jspecify.annotations.Nullable;

/** What every message has. */
enum Column implements Expression {
  PARTITION,
  OFFSET,
  /** Milliseconds since the epoch. */
  TIME,
  KEY,
  VALUE,
  HEADERS;

  /** The column of that name, or of the name that Kafka Eagle has for it; null if there is none. */
  static @Nullable Column named(String name) {
    return switch (name.toLowerCase(ROOT)) {
      case "partition" -> PARTITION;
      case "offset" -> OFFSET;
      case "time", "timestamp", "timespan", "date" -> TIME;
      case "key" -> KEY;
      case "value", "msg", "message" -> VALUE;
      case "headers" -> HEADERS;
      default -> null;
    };
  }

  String title() {
    return name().toLowerCase(ROOT);
  }
}
