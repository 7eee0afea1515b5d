package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.AnsweringServer;
import io.barnabas.benchmarks.server.SyncedBlocks;
import io.barnabas.benchmarks.wire.AdminConnection;
import io.barnabas.benchmarks.wire.ProduceAnswer;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.HdrHistogram.Histogram;

/**
 * Measures the latency of single records at a low rate. As a baseline, runs the same load on the
 * disk and network without a broker.
 */
record QuietRow() implements Row {
  /** Long enough for several syncs, so that a record rarely waits for the previous record. */
  private static final Duration INTERVAL = Duration.ofMillis(4);

  private static final Duration WARM_UP_INTERVAL = Duration.ofNanos(100_000);
  private static final Duration SECOND = Duration.ofSeconds(1);

  @Override
  public String name() {
    return "quiet-p99";
  }

  @Override
  public void measure(Session session) throws IOException {
    InetSocketAddress broker = session.broker().address();
    Duration window = session.windows().measured();
    try (AdminConnection admin = session.admin()) {
      Uuid topic = admin.createTopic(name(), 1);
      admin.awaitReady(name(), 1);
      session.warmUp(
          name(),
          () -> PacedLoad.latencies(broker, topic, PacedLoad.INTERVAL, session.windows().warmUp()),
          session.broker().figures()::compilerSeconds);
      session.record(
          Metric.QUIET_P50, Metric.QUIET_P99, PacedLoad.latencies(broker, topic, INTERVAL, window));
    }
    if (session.measuresMachine()) {
      withoutBroker(_ -> {}, WARM_UP_INTERVAL, SECOND);
      try (SyncedBlocks disk = new SyncedBlocks(session.data())) {
        session.record(
            Metric.LOOPBACK_P50, Metric.LOOPBACK_P99, withoutBroker(_ -> {}, INTERVAL, window));
        session.record(Metric.FLOOR_P50, Metric.FLOOR_P99, withoutBroker(disk, INTERVAL, window));
        session.record(Metric.SYNC_P50, Metric.SYNC_P99, disk.nanos());
      }
    }
  }

  private static Histogram withoutBroker(
      AnsweringServer.Taker taker, Duration interval, Duration time) throws IOException {
    try (AnsweringServer server = AnsweringServer.start(ProduceAnswer.ofOnePartition(), taker)) {
      return PacedLoad.latencies(server.address(), Uuid.ZERO, interval, time);
    }
  }
}
