package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.DiskRate;
import java.io.IOException;
import java.time.Duration;

/**
 * Measures the disk's fastest patterns of synced writes, an upper bound for a broker that syncs
 * large batches.
 */
record OverwriteRow() implements Row {
  @Override
  public String name() {
    return "disk-overwrite";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (session.measuresMachine()) {
      Duration time = session.windows().measured();
      session.record(
          Metric.DISK_ONE_WRITER,
          DiskRate.overwrittenBytesPerSecond(session.data(), 1, time) / 1e6);
      session.record(
          Metric.DISK_FOUR_WRITERS,
          DiskRate.overwrittenBytesPerSecond(session.data(), 4, time) / 1e6);
    }
  }
}
