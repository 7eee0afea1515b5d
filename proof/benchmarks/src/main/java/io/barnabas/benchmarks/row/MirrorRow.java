package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.LoadConnection;
import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.load.PacedProducer;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.ApacheKafka;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.DeviceFigures;
import io.barnabas.benchmarks.server.Mirror;
import io.barnabas.benchmarks.wire.AdminConnection;
import io.barnabas.benchmarks.wire.Batch;
import io.barnabas.benchmarks.wire.ProduceFrame;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * Mirrors a backlog from Apache Kafka, then a steady load at half the rate achieved on the backlog.
 */
record MirrorRow(long bytes) implements Row {
  private static final String BACKLOG = "mirror-backlog";
  private static final String STEADY = "mirror-steady";
  private static final int PARTITIONS = ProduceRow.PARTITIONS;
  private static final int IN_FLIGHT = 20;
  private static final long SAMPLE_NS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(2);
  private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(3);

  @Override
  public String name() {
    return "mirror";
  }

  @Override
  public void measure(Session session) throws IOException {
    try (BrokerProcess source =
            BrokerProcess.start(
                ApacheKafka.in(session.data().resolveSibling(""), "source"), session.data());
        BrokerProcess target = BrokerProcess.start(session.contestant(), session.data());
        AdminConnection original = AdminConnection.open(source.address());
        AdminConnection copy = AdminConnection.open(target.address())) {
      Uuid steady = original.createTopic(STEADY, PARTITIONS);
      Filling.Filled filled = Filling.ofBacklog(BACKLOG, bytes).into(source, session.data());
      try (Mirror mirror = Mirror.start(session.contestant(), source, target, name());
          LoadGenerator generator = LoadGenerator.towards(source.address())) {
        double batchesPerSecond = copyBacklog(session.of(target), mirror, copy, filled);
        awaitRecords(copy, BACKLOG, PARTITIONS, filled.records());
        BrokerProcess.writeBackDirtyPages(session.data());
        DeviceFigures.awaitIdle(session.data());
        session.record(
            Metric.MIRROR_LAG_P50,
            Metric.MIRROR_LAG_P99,
            lag(session, generator, copy, steady, filled.batch(), batchesPerSecond / 2));
        awaitRecords(copy, STEADY, PARTITIONS, original.recordCount(STEADY, PARTITIONS));
      }
      source.kill();
      target.kill();
    }
  }

  /**
   * Returns batches per second. The measurement ends before the first partitions are fully copied.
   */
  private double copyBacklog(
      Session session, Mirror mirror, AdminConnection copy, Filling.Filled filled)
      throws IOException {
    awaitRecords(copy, BACKLOG, PARTITIONS, 1);
    long before =
        watch(
            copy,
            BACKLOG,
            PARTITIONS,
            filled.records() * 6 / 10,
            session.windows().warmUp().toNanos());
    long startNs = System.nanoTime();
    double cpuBefore = mirror.cpuSeconds();
    session.profiler().begin(session.broker().pid());
    long records =
        watch(
                copy,
                BACKLOG,
                PARTITIONS,
                filled.records() * 19 / 20,
                session.windows().measured().toNanos())
            - before;
    double seconds = (System.nanoTime() - startNs) / 1e9;
    double cpuSeconds = mirror.cpuSeconds() - cpuBefore;
    session.profiler().end(session.broker().pid(), session.contestant().title() + " " + name());
    if (records == 0) {
      throw new IllegalStateException("Nothing was mirrored in the window: raise --cold-gb");
    }
    double batches = (double) records / filled.batch().recordCount();
    double gigabytes = batches * filled.batch().sizeInBytes() / 1e9;
    session.record(Metric.MIRROR, 1e3 * gigabytes / seconds);
    session.record(Metric.MIRROR_CPU, cpuSeconds / gigabytes);
    return batches / seconds;
  }

  /**
   * Samples the mirror lag in ns: the time since the oldest uncopied batch was scheduled to be
   * produced.
   */
  private static Histogram lag(
      Session session,
      LoadGenerator generator,
      AdminConnection copy,
      Uuid topic,
      Batch batch,
      double batchesPerSecond)
      throws IOException {
    long intervalNs = (long) (PARTITIONS * 1e9 / batchesPerSecond);
    long startNs = System.nanoTime();
    List<LoadConnection> connections = new ArrayList<>();
    for (int partition = 0; partition < PARTITIONS; partition++) {
      connections.add(
          generator.connect(
              new PacedProducer(
                  ProduceFrame.of(topic, List.of(partition), batch), startNs, intervalNs),
              IN_FLIGHT));
    }
    Histogram lag = new Histogram(3);
    long endNs = SETTLE_NS + session.windows().measured().toNanos();
    for (long sampleNs = SETTLE_NS; sampleNs < endNs; sampleNs += SAMPLE_NS) {
      do {
        for (LoadConnection connection : connections) {
          connection.fill();
        }
        generator.pump(1);
      } while (System.nanoTime() - startNs < sampleNs);
      long batches =
          copy.endOffsets(STEADY, PARTITIONS).orElseThrow().getMin() / batch.recordCount();
      lag.recordValue(Math.max(0, System.nanoTime() - startNs - batches * intervalNs));
    }
    generator.drain();
    return lag;
  }

  static void awaitRecords(AdminConnection copy, String topic, int partitions, long records)
      throws IOException {
    long copied = watch(copy, topic, partitions, records, PATIENCE_NS);
    if (copied < records) {
      throw new IllegalStateException(
          "Only %d of %d records of %s were mirrored".formatted(copied, records, topic));
    }
  }

  /**
   * Waits until the target has {@code records} records or the timeout expires, and returns its
   * record count.
   */
  private static long watch(
      AdminConnection copy, String topic, int partitions, long records, long limitNs)
      throws IOException {
    long startNs = System.nanoTime();
    while (true) {
      long copied =
          copy.endOffsets(topic, partitions).map(LongSummaryStatistics::getSum).orElse(0L);
      if (copied >= records || System.nanoTime() - startNs > limitNs) {
        return copied;
      }
      LockSupport.parkNanos(SAMPLE_NS * (1 + partitions / 500));
    }
  }
}
