package io.barnabas.observability.logging;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.LoggerFactory;

/**
 * The loggers of a process and their levels. A logger without its own level inherits from its
 * nearest ancestor, up to the root. Thread-safe.
 */
public final class LogLevels {
  public static final String ROOT = "root";

  /** The name of the audit logger, which cannot be silenced. */
  public static final String AUDIT = "audit";

  private final Map<String, LogLevel> configured =
      new HashMap<>(Map.of(ROOT, LogLevel.INFO, AUDIT, LogLevel.INFO));
  private final Map<String, Threshold> loggers = new TreeMap<>();

  /** Implemented by an SLF4J logger factory whose levels can be changed at run time. */
  public interface Owner {
    LogLevels levels();
  }

  /** The level in force for one logger; reading it takes no lock. */
  public static final class Threshold {
    private volatile LogLevel level;

    private Threshold(LogLevel level) {
      this.level = level;
    }

    public boolean admits(LogLevel event) {
      return level.admits(event);
    }
  }

  public LogLevels() {
    register(ROOT);
    register(AUDIT);
  }

  /**
   * Returns this process's levels, or empty if the broker is embedded in an application with its
   * own logging.
   */
  public static Optional<LogLevels> ofProcess() {
    return LoggerFactory.getILoggerFactory() instanceof Owner owner
        ? Optional.of(owner.levels())
        : Optional.empty();
  }

  /** Registers a logger and its parent packages. */
  public synchronized Threshold register(String name) {
    Threshold known = loggers.get(name);
    if (known == null) {
      known = new Threshold(effective(name));
      loggers.put(name, known);
      register(parentOf(name));
    }
    return known;
  }

  public synchronized boolean exists(String name) {
    return loggers.containsKey(name);
  }

  /** Every known logger with the level in force. */
  public synchronized SortedMap<String, LogLevel> all() {
    SortedMap<String, LogLevel> all = new TreeMap<>();
    loggers.forEach((name, threshold) -> all.put(name, threshold.level));
    return all;
  }

  /** Whether the level may be set. The audit logger cannot be switched off. */
  public static boolean isAllowed(String name, LogLevel level) {
    return !name.equals(AUDIT) || level.admits(LogLevel.INFO);
  }

  /**
   * Sets the level of a logger, and of its descendants that have no level of their own.
   *
   * @throws IllegalArgumentException if {@link #isAllowed} is false
   */
  public synchronized void set(String name, LogLevel level) {
    if (!isAllowed(name, level)) {
      throw new IllegalArgumentException("the audit logger cannot be set above INFO");
    }
    register(name);
    configured.put(name, level);
    refresh();
  }

  /** Makes a logger inherit its level again. The root and audit loggers return to INFO. */
  public synchronized void unset(String name) {
    configured.remove(name);
    configured.putIfAbsent(ROOT, LogLevel.INFO);
    configured.putIfAbsent(AUDIT, LogLevel.INFO);
    refresh();
  }

  private void refresh() {
    loggers.forEach((name, threshold) -> threshold.level = effective(name));
  }

  private LogLevel effective(String name) {
    LogLevel own = configured.get(name);
    return own != null ? own : effective(parentOf(name));
  }

  private static String parentOf(String name) {
    int dot = name.lastIndexOf('.');
    return dot <= 0 ? ROOT : name.substring(0, dot);
  }
}
