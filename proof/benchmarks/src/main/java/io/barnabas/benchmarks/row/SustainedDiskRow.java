package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.DiskRate;
import java.io.IOException;

/** Measures the raw disk once per round: with syncs, and with direct I/O like {@code dd}. */
record SustainedDiskRow(long bytes) implements Row {
  @Override
  public String name() {
    return "disk-sustained";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (!session.measuresMachine()) {
      return;
    }
    DiskRow.measureSynced(session);
    DiskRate.Sustained rate = DiskRate.sustained(session.data(), bytes);
    session.record(Metric.DISK_WRITES, rate.written() / 1e6);
    session.record(Metric.DISK_READS, rate.read() / 1e6);
  }
}
