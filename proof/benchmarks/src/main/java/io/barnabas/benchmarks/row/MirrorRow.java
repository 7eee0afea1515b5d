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
 * Mirrors a backlog from Apache Kafka, then steady loads at a fixed rate and at half the rate
 * achieved on the backlog.
 */
record MirrorRow(long bytes) implements Row {
  private static final String BACKLOG = "mirror-backlog";
  private static final String STEADY = "mirror-steady";
  private static final String FIXED = "mirror-fixed";

  /** Half the rate at which MirrorMaker copies on two cores at 2.6 GHz. */
  private static final double FIXED_BYTES_PER_SECOND = 58e6;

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
      Uuid fixed = original.createTopic(FIXED, PARTITIONS);
      Uuid steady = original.createTopic(STEADY, PARTITIONS);
      Filling.Filled filled = Filling.ofBacklog(BACKLOG, bytes).into(source, session.data());
      try (Mirror mirror = Mirror.start(session.contestant(), source, target, name())) {
        double batchesPerSecond = copyBacklog(session.of(target), mirror, copy, filled);
        awaitRecords(copy, BACKLOG, PARTITIONS, filled.records());
        var meter = new LagMeter(session, source, original, copy, filled.batch());
        session.record(
            Metric.MIRROR_FIXED_P50,
            Metric.MIRROR_FIXED_P99,
            meter.lag(FIXED, fixed, FIXED_BYTES_PER_SECOND / filled.batch().sizeInBytes()));
        session.record(
            Metric.MIRROR_LAG_P50,
            Metric.MIRROR_LAG_P99,
            meter.lag(STEADY, steady, batchesPerSecond / 2));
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

  private record LagMeter(
      Session session,
      BrokerProcess source,
      AdminConnection original,
      AdminConnection copy,
      Batch batch) {
    /**
     * Samples the mirror lag in ns: how long the producers take to write what the mirror lacks of
     * the source's records.
     */
    Histogram lag(String name, Uuid topic, double batchesPerSecond) throws IOException {
      BrokerProcess.writeBackDirtyPages(session.data());
      DeviceFigures.awaitIdle(session.data());
      try (LoadGenerator generator = LoadGenerator.towards(source.address())) {
        return sample(generator, name, topic, batchesPerSecond);
      }
    }

    private Histogram sample(
        LoadGenerator generator, String name, Uuid topic, double batchesPerSecond)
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
      Histogram sourceLag = new Histogram(3);
      long endNs = SETTLE_NS + session.windows().measured().toNanos();
      for (long sampleNs = SETTLE_NS; sampleNs < endNs; sampleNs += SAMPLE_NS) {
        do {
          for (LoadConnection connection : connections) {
            connection.fill();
          }
          generator.pump(1);
        } while (System.nanoTime() - startNs < sampleNs);
        long copied = copy.recordCount(name, PARTITIONS);
        long written = original.recordCount(name, PARTITIONS);
        double nsPerRecord = (double) (System.nanoTime() - startNs) / Math.max(1, written);
        lag.recordValue((long) ((written - copied) * nsPerRecord));
        sourceLag.recordValue(
            Math.max(
                0,
                System.nanoTime()
                    - startNs
                    - written * intervalNs / PARTITIONS / batch.recordCount()));
      }
      generator.drain();
      awaitRecords(copy, name, PARTITIONS, original.recordCount(name, PARTITIONS));
      long lateNs = sourceLag.getValueAtPercentile(50);
      if (lateNs > SAMPLE_NS) {
        session.note(
            name,
            "the source itself was %d ms behind the offered rate (p50)"
                .formatted(lateNs / 1_000_000));
      }
      return lag;
    }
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
