package io.barnabas.cli.verify;

import io.barnabas.cli.Console;
import java.util.Locale;

/** Prints findings to standard output, and progress to standard error once a second. */
final class Report {
  private static final long SECOND_NS = 1_000_000_000;

  private final Console console;
  private long bytes;
  private int logs;
  private int problems;
  private long nextProgressNs = System.nanoTime();

  Report(Console console) {
    this.console = console;
  }

  /**
   * @param done the verified part of the log, out of {@code total}
   */
  void progress(String log, long moreBytes, long done, long total) {
    bytes += moreBytes;
    if (System.nanoTime() - nextProgressNs >= 0) {
      nextProgressNs = System.nanoTime() + SECOND_NS;
      console
          .err()
          .printf(
              Locale.ROOT,
              "Verifying %s: %d %%, %,d bytes so far%n",
              log,
              Math.min(100, 100 * done / Math.max(1, total)),
              bytes);
    }
  }

  void problem(String text) {
    problems++;
    say(text);
  }

  void say(String text) {
    console.out().println(text);
    console.out().flush();
  }

  void countLog() {
    logs++;
  }

  /** Prints the summary; returns the exit code. */
  int finish() {
    say(
        String.format(
            Locale.ROOT,
            "Verified %,d bytes in %,d logs. Problems left: %d.",
            bytes,
            logs,
            problems));
    return problems == 0 ? 0 : 1;
  }
}
