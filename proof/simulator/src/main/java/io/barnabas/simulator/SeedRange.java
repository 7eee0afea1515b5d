package io.barnabas.simulator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/** Seeds to run, one after the other. */
public record SeedRange(long first, long count) {

  /** From the system properties {@code firstSeed}, else 0, and {@code seeds}, else the count. */
  public static SeedRange fromProperties(long count) {
    return new SeedRange(property("firstSeed", 0), property("seeds", count));
  }

  /** The same with another count where the system property {@code long} is true. */
  public static SeedRange fromProperties(long count, long longCount) {
    return fromProperties(Boolean.getBoolean("long") ? longCount : count);
  }

  private static long property(String name, long otherwise) {
    String value = System.getProperty(name);
    return value == null ? otherwise : Long.parseLong(value);
  }

  /**
   * Runs a simulation for every seed. Stops at the first failure unless the system property {@code
   * keepGoing} is true. Appends what ran to the file that {@code seedReport} names, and the story
   * of each seed that holds to the one that {@code seedLog} names.
   *
   * @param test the test class that does so, for the command that does it again
   * @throws FailedSeedException for the first seed that fails
   */
  public void run(String test, Simulation simulation) {
    run(test, simulation, Boolean.getBoolean("keepGoing"), line -> append("seedReport", line));
  }

  void run(String test, Simulation simulation, boolean keepGoing, Consumer<String> report) {
    if (count < 1) {
      throw new IllegalArgumentException("There are no seeds to run: the count is " + count);
    }
    long end = Math.addExact(first, count);
    FailedSeedException firstFailure = null;
    long failed = 0;
    long seed = first;
    for (; seed < end && (keepGoing || failed == 0); seed++) {
      try {
        append("seedLog", seed + ": " + simulation.runChecked(seed));
      } catch (RuntimeException | Error e) {
        report.accept("%s: seed %d fails: %s".formatted(test, seed, e));
        if (failed++ == 0) {
          firstFailure = new FailedSeedException(test, seed, e);
        }
      }
    }
    report.accept(
        "%s: ran seeds %d to %d: %d held, %d failed"
            .formatted(test, first, seed - 1, seed - first - failed, failed));
    if (firstFailure != null) {
      throw firstFailure;
    }
  }

  private static void append(String fileProperty, String line) {
    String file = System.getProperty(fileProperty);
    if (file != null) {
      try {
        Files.writeString(
            Path.of(file), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** A seed that fails, and how to run it again. */
  public static final class FailedSeedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    FailedSeedException(String test, long seed, Throwable cause) {
      super("Seed %d fails: %s%nAgain: %s".formatted(seed, cause, command(test, seed)), cause);
    }

    private static String command(String test, long seed) {
      String capped = NodeVolumes.areCapped() ? " --capped" : "";
      return "proof/simulator/run%s --seed %d %s".formatted(capped, seed, test);
    }
  }
}
