package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.ProcessFigures;
import java.io.IOException;

/** Measures the CPU use and wake-ups of a broker without clients, after startup has settled. */
record IdleRow() implements Row {
  @Override
  public String name() {
    return "cpu-idle";
  }

  @Override
  public void measure(Session session) throws IOException {
    MemoryRow.settle();
    ProcessFigures process = session.broker().figures();
    double cpuBefore = process.exactWorkSeconds();
    double wakeUpsBefore = process.wakeUps();
    long startNanos = System.nanoTime();
    MemoryRow.settle();
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    session.record(Metric.IDLE_CPU, 100 * (process.exactWorkSeconds() - cpuBefore) / seconds);
    session.record(Metric.IDLE_WAKE_UPS, (process.wakeUps() - wakeUpsBefore) / seconds);
  }
}
