package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.client.ManyProducers;
import io.barnabas.benchmarks.client.OfficialClients;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.DeviceFigures;
import io.barnabas.benchmarks.server.WriteCap;
import io.barnabas.benchmarks.wire.AdminConnection;
import java.io.IOException;
import java.time.Duration;

/** Measures 16 Kafka producers writing to a volume that is throttled like a common cloud volume. */
record CappedRow() implements Row {
  private static final int MAX_WARM_UPS = 3;

  @Override
  public String name() {
    return "capped";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (!WriteCap.isPossible(session.data())) {
      throw new IOException(
          "The row capped needs root, the blkio controller of cgroup v1, and data on a block device");
    }
    String server = "localhost:" + session.broker().address().getPort();
    try (AdminConnection admin = session.admin();
        ManyProducers producers = new ManyProducers(server, name())) {
      admin.createTopic(name(), ProduceRow.PARTITIONS);
      admin.awaitReady(name(), ProduceRow.PARTITIONS);
      Duration warmUp = session.windows().warmUp();
      WarmUp.run(
          () -> producers.run(warmUp),
          session.broker().figures()::compilerSeconds,
          warmUp.multipliedBy(MAX_WARM_UPS));
      BrokerProcess.writeBackDirtyPages(session.data());
      long before = admin.recordCount(name(), ProduceRow.PARTITIONS);
      session.profiler().begin(session.broker().pid());
      long sent = window(session, producers);
      session.profiler().end(session.broker().pid(), session.contestant().title() + " " + name());
      long there = admin.recordCount(name(), ProduceRow.PARTITIONS) - before;
      if (there != sent) {
        throw new IOException("capped: %d records sent, %d there".formatted(sent, there));
      }
    }
  }

  private static long window(Session session, ManyProducers producers) throws IOException {
    try (WriteCap cap = WriteCap.on(session.broker())) {
      DeviceFigures before = DeviceFigures.under(session.data()).orElseThrow();
      long startNanos = System.nanoTime();
      long sent = producers.run(session.windows().measured());
      BrokerProcess.writeBackDirtyPages(session.data());
      double seconds = (System.nanoTime() - startNanos) / 1e9;
      DeviceFigures after = DeviceFigures.under(session.data()).orElseThrow();
      double bytes = after.writtenBytes() - before.writtenBytes();
      double writes = after.writes() - before.writes();
      double cappedSeconds =
          Math.max(bytes / WriteCap.BYTES_PER_SECOND, writes / WriteCap.WRITES_PER_SECOND);
      double sentBytes = (double) sent * OfficialClients.VALUE_BYTES;
      session.record(Metric.CAPPED, sentBytes / seconds / 1e6);
      session.record(Metric.CAPPED_DEVICE, bytes / seconds / 1e6);
      session.record(Metric.CAPPED_WRITES, writes / seconds);
      session.record(Metric.CAPPED_AMPLIFICATION, bytes / sentBytes);
      session.record(Metric.CAPPED_SHARE, 100 * cap.chargedBytes() / bytes);
      session.record(Metric.CAPPED_BOUND, sentBytes / Math.max(seconds, cappedSeconds) / 1e6);
      return sent;
    }
  }
}
