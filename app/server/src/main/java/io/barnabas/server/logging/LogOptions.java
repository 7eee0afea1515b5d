package io.barnabas.server.logging;

import io.barnabas.config.InvalidConfigException;
import io.barnabas.observability.logging.LogLevel;
import io.barnabas.observability.logging.LogLevels;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** Logging options from the start script and the JVM's system properties. */
record LogOptions(Properties system, Map<String, String> environment) {
  /** The start scripts pass log levels in these properties. */
  private static final String LEVEL_PROPERTY = "tinylog.level";

  Optional<Path> directory() {
    return wantedDirectory().filter(RollingFile::canRollIn);
  }

  private Optional<Path> wantedDirectory() {
    return Optional.ofNullable(system.getProperty("barnabas.logs.dir"))
        .filter(name -> !name.isEmpty())
        .map(Path::of);
  }

  boolean isDaemon() {
    return Boolean.parseBoolean(system.getProperty("barnabas.daemon"));
  }

  /**
   * Returns the level of each logger. {@code logging.level} overrides system properties.
   *
   * @throws InvalidConfigException if a level is unknown
   */
  Map<String, LogLevel> levels(List<String> configured) {
    Map<String, LogLevel> levels = new LinkedHashMap<>();
    for (String name : system.stringPropertyNames()) {
      if (name.equals(LEVEL_PROPERTY) || name.startsWith(LEVEL_PROPERTY + "@")) {
        String logger =
            name.equals(LEVEL_PROPERTY)
                ? LogLevels.ROOT
                : name.substring(LEVEL_PROPERTY.length() + 1);
        levels.put(logger, level(name, logger, system.getProperty(name)));
      }
    }
    for (String entry : configured) {
      int equals = entry.indexOf('=');
      String logger = equals < 0 ? LogLevels.ROOT : entry.substring(0, equals).strip();
      levels.put(logger, level("logging.level", logger, entry.substring(equals + 1)));
    }
    return levels;
  }

  private static LogLevel level(String source, String logger, String text) {
    String name = text.strip().toUpperCase(Locale.ROOT);
    return LogLevel.named(name.equals("OFF") ? "FATAL" : name)
        .filter(level -> !logger.isEmpty() && LogLevels.isAllowed(logger, level))
        .orElseThrow(
            () ->
                new InvalidConfigException(
                    "%s: invalid level '%s' for logger '%s'. Levels are TRACE, DEBUG, INFO, WARN, ERROR and FATAL; audit goes up to INFO"
                        .formatted(source, text, logger)));
  }

  /** Returns a warning for each logging option that has no effect on a broker. */
  List<String> warnings() {
    Stream<String> properties =
        system.stringPropertyNames().stream()
            .filter(name -> name.startsWith("tinylog.") && !name.startsWith(LEVEL_PROPERTY));
    Stream<String> variables =
        Stream.of("KAFKA_LOG4J_OPTS").filter(name -> !environment.getOrDefault(name, "").isBlank());
    Stream<String> ignored =
        Stream.concat(properties, variables)
            .sorted()
            .map(name -> name + " has no effect on a broker; use the logging.* settings");
    Stream<String> unusable =
        wantedDirectory()
            .filter(path -> !RollingFile.canRollIn(path))
            .map(
                path ->
                    "there are no log files: " + path + " contains % or a backslash; set LOG_DIR")
            .stream();
    return Stream.concat(ignored, unusable).toList();
  }
}
