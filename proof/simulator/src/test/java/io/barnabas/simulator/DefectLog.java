package io.barnabas.simulator;

import java.util.Collection;
import java.util.EnumSet;
import java.util.Map;
import java.util.regex.Pattern;
import org.tinylog.Level;
import org.tinylog.core.LogEntry;
import org.tinylog.core.LogEntryValue;
import org.tinylog.writers.Writer;

/**
 * The log of simulated brokers. A broker survives its own defects, a violated invariant among them,
 * and only logs them; a simulation must not. Prints only if {@code tinylog.level} is set.
 */
public final class DefectLog implements Writer {
  private static final ThreadLocal<Violation> FIRST = new ThreadLocal<>();
  private static final Pattern DEFECT =
      Pattern.compile(
          "Invariant violated|AssertionError|(NullPointer|IndexOutOfBounds|ClassCast|ConcurrentModification|NoSuchElement)Exception");

  private final boolean prints = System.getProperty("tinylog.level") != null;

  /** Called by the logging library. */
  public DefectLog(Map<String, String> properties) {}

  /** The same simulation, whose seeds also fail if a defect is logged. */
  public static Simulation watching(Simulation simulation) {
    return seed -> {
      FIRST.remove();
      Simulation.Outcome outcome = simulation.run(seed);
      if (FIRST.get() != null) {
        throw FIRST.get();
      }
      return outcome;
    };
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
    if (entry.getLevel() == Level.ERROR && FIRST.get() == null && DEFECT.matcher(line).find()) {
      FIRST.set(new Violation("A defect was logged: " + line));
      FIRST.get().initCause(entry.getException());
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
