package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.DeviceFigures;
import java.io.IOException;
import java.util.Optional;

/** Counts the block device's writes since this meter was created. */
final class DeviceMeter {
  private final Session session;
  private final Optional<DeviceFigures> before;
  private final long startNanos = System.nanoTime();

  /** The metrics to record: device bytes per acknowledged byte, and device writes per second. */
  record Metrics(Metric amplification, Metric writes) {}

  DeviceMeter(Session session) throws IOException {
    this.session = session;
    this.before = DeviceFigures.under(session.data());
  }

  /** Flushes dirty pages first, so that they are counted too. */
  void record(Metrics metrics, long acknowledgedBytes) throws IOException {
    BrokerProcess.writeBackDirtyPages(session.data());
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    Optional<DeviceFigures> after = DeviceFigures.under(session.data());
    if (before.isPresent() && after.isPresent()) {
      double bytes = after.get().writtenBytes() - before.get().writtenBytes();
      session.record(metrics.amplification(), bytes / acknowledgedBytes);
      session.record(metrics.writes(), (after.get().writes() - before.get().writes()) / seconds);
    }
  }
}
