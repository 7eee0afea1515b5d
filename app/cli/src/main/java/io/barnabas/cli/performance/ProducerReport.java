package io.barnabas.cli.performance;

import io.barnabas.cli.Console;
import org.jspecify.annotations.Nullable;

/** Prints a producer's progress, and keeps its totals. Thread-safe. */
final class ProducerReport {
  private final Console console;
  private final long intervalMs;
  private final Latencies all = new Latencies();
  private Latencies window = new Latencies();
  private @Nullable Latencies steady;
  private long failures;
  private String lastFailure = "";

  ProducerReport(Console console, long intervalMs) {
    this.console = console;
    this.intervalMs = intervalMs;
  }

  synchronized void beginSteadyState() {
    steady = new Latencies();
  }

  /**
   * @param isSteady whether the record was sent after the warm-up
   */
  synchronized void onAcknowledged(int latencyMs, int sizeBytes, boolean isSteady) {
    all.add(latencyMs, sizeBytes);
    window.add(latencyMs, sizeBytes);
    if (isSteady && steady != null) {
      steady.add(latencyMs, sizeBytes);
    }
    if (window.elapsedMs() >= intervalMs) {
      console.out().println(window.progress());
      console.out().flush();
      window = new Latencies();
    }
  }

  synchronized void onFailure(String message) {
    failures++;
    if (!message.equals(lastFailure)) {
      lastFailure = message;
      console.err().println(message);
    }
  }

  /** Returns whether all records were acknowledged. */
  synchronized boolean printTotals() {
    console.out().println(all.summary(""));
    if (steady != null) {
      console.out().println(steady.summary(" steady state"));
    }
    if (failures > 0) {
      console.err().println(failures + " records failed, and are not in these figures.");
    }
    return failures == 0;
  }
}
