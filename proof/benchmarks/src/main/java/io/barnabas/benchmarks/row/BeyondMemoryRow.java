package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.load.ProduceWorkload;
import io.barnabas.benchmarks.report.MachineFacts;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.DiskRate;
import io.barnabas.benchmarks.wire.AdminConnection;
import io.barnabas.benchmarks.wire.Batch;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Produces 1.2 times the machine's memory without a pause, timed until all data is on disk. Also
 * measures the raw disk on the same number of bytes, for comparison.
 */
record BeyondMemoryRow(ProduceRow load) implements Row {
  private static final long LIMIT_NANOS = TimeUnit.MINUTES.toNanos(30);

  @Override
  public String name() {
    return load.name();
  }

  @Override
  public void measure(Session session) throws IOException {
    long bytes = MachineFacts.memoryBytes() / 5 * 6;
    if (Files.getFileStore(session.data()).getUsableSpace() < bytes / 4 * 5) {
      throw new IOException("%s needs %d GB on the disk".formatted(name(), bytes / 800_000_000));
    }
    if (session.contestant() instanceof Barnabas) {
      session.record(Metric.DISK_BEYOND, DiskRate.sustained(session.data(), bytes).written() / 1e6);
      BrokerProcess.writeBackDirtyPages(session.data());
    }
    try (AdminConnection admin = session.admin();
        LoadGenerator generator = session.generator()) {
      Batch batch = load.batch();
      List<ProduceWorkload> workloads = load.connect(generator, admin, batch);
      long startNanos = System.nanoTime();
      generator.run(
          LIMIT_NANOS, () -> ProduceRow.acknowledged(workloads) * batch.sizeInBytes() >= bytes);
      generator.drain();
      BrokerProcess.writeBackDirtyPages(session.data());
      long batches = ProduceRow.acknowledged(workloads);
      double seconds = (System.nanoTime() - startNanos) / 1e9;
      session.record(load.throughput(), batches * batch.sizeInBytes() / seconds / 1e6);
      load.requireAllThere(admin, batches * batch.recordCount());
    }
  }
}
