package io.barnabas.observability.logging;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The levels that Kafka's broker-loggers take, the most verbose first. */
public enum LogLevel {
  TRACE,
  DEBUG,
  INFO,
  WARN,
  ERROR,
  /** Nothing is logged at this level, so it silences a logger. */
  FATAL;

  /** The level of exactly this name. */
  public static Optional<LogLevel> named(@Nullable String name) {
    return Stream.of(values()).filter(level -> level.name().equals(name)).findFirst();
  }

  /** Whether a logger at this level writes events at the given level. */
  public boolean admits(LogLevel event) {
    return compareTo(event) <= 0;
  }
}
