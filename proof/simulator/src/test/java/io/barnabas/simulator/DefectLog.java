package io.barnabas.simulator;

import io.barnabas.environment.Defects;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Map;
import java.util.regex.Pattern;
import org.tinylog.Level;
import org.tinylog.core.LogEntry;
import org.tinylog.core.LogEntryValue;
import org.tinylog.writers.Writer;

/**
 * The log writer for simulated brokers. Reports an error line as a defect if it indicates a bug.
 * Prints only if {@code tinylog.level} is set.
 */
public final class DefectLog implements Writer {
  private static final Pattern DEFECT =
      Pattern.compile(
          "Invariant violated|AssertionError|(NullPointer|IndexOutOfBounds|ClassCast|ConcurrentModification|NoSuchElement)Exception");

  private final boolean prints = System.getProperty("tinylog.level") != null;

  /** Called by the logging library. */
  public DefectLog(Map<String, String> properties) {}

  /** Wraps a simulation so that a logged defect fails the seed. */
  public static Simulation watching(Simulation simulation) {
    return simulation::runChecked;
  }

  @Override
  public Collection<LogEntryValue> getRequiredLogEntryValues() {
    return EnumSet.of(LogEntryValue.LEVEL, LogEntryValue.MESSAGE, LogEntryValue.EXCEPTION);
  }

  @Override
  public void write(LogEntry entry) {
    String line =
        entry.getMessage() + (entry.getException() == null ? "" : ": " + entry.getException());
    if (prints) {
      System.out.printf("[%s] %s %s%n", Thread.currentThread().getName(), entry.getLevel(), line);
    }
    if (entry.getLevel() == Level.ERROR && DEFECT.matcher(line).find()) {
      Defects.report(entry.getException() == null ? new Violation(line) : entry.getException());
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
