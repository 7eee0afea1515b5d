package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.FetchWorkload;
import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.LoopbackS3;
import io.barnabas.benchmarks.wire.FetchFrame;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Uploads one partition, leaves it idle, and reads it from the bucket again and again. */
record TieredReadRow() implements Row {
  /** Makes the partition several times larger than any cache. */
  private static final int SEGMENTS = 12;

  /**
   * The number of leading segments reserved for the seek measurement, which needs uncached indexes.
   */
  private static final int UNREAD_SEGMENTS = 5;

  /** The default of {@code remote.storage.threads}. */
  private static final int CONNECTIONS = 32;

  @Override
  public String name() {
    return "tiered-read";
  }

  @Override
  public void measure(Session turn) throws IOException {
    try (LoopbackS3 store = new LoopbackS3(turn.data(), true);
        BrokerProcess broker = BrokerProcess.start(Tiering.contestant(turn, store), turn.data());
        Tiering tiering = new Tiering(broker)) {
      Session session = turn.of(broker);
      Filling.Filled filled =
          new Filling(name(), 1, (long) SEGMENTS * Tiering.SEGMENT_BYTES, 100, 1_000)
              .into(broker, session.data());
      long end = tiering.offload(name(), filled, 1);
      session.record(Metric.TIERED_WRITES, store.requests() * 1e9 / store.receivedBytes());
      BrokerProcess.writeBackDirtyPages(session.data());
      long requests = store.requests();
      long idleEndNs = System.nanoTime() + session.windows().measured().toNanos();
      Tiering.await(() -> System.nanoTime() >= idleEndNs);
      session.record(Metric.TIERED_IDLE, (double) (store.requests() - requests));
      if (session.measuresMachine()) {
        session.record(
            Metric.TIERED_STORE,
            store.parallelRate(CONNECTIONS, session.windows().measured()) / 1e6);
      }
      long segmentRecords =
          (long) Tiering.SEGMENT_BYTES
              / filled.batch().sizeInBytes()
              * filled.batch().recordCount();
      long from = UNREAD_SEGMENTS * segmentRecords;
      fetch(session, store, filled, from, end);
      consume(session, from, end);
      seek(session, filled, segmentRecords);
      broker.kill();
    }
  }

  private static FetchWorkload workload(Filling.Filled filled, long from, long end) {
    return new FetchWorkload(
            List.of(FetchFrame.of(filled.topicId(), 0, 1 << 20, 500)),
            0,
            filled.batch().sizeInBytes(),
            filled.batch().recordCount())
        .between(from, end);
  }

  private void fetch(Session session, LoopbackS3 store, Filling.Filled filled, long from, long end)
      throws IOException {
    try (LoadGenerator generator = session.generator()) {
      FetchWorkload workload = workload(filled, from, end);
      generator.connect(workload, 1);
      long requests = store.requests();
      Session.Measurement window =
          session.measure(name(), generator, workload::bytes, Long.MAX_VALUE);
      session.record(Metric.TIERED_FETCH, window.perSecond() / 1e6);
      session.record(Metric.TIERED_FETCH_CPU, window.brokerCpuSeconds() * 1e9 / window.count());
      session.record(Metric.TIERED_READS, (store.requests() - requests) * 1e9 / workload.bytes());
    }
  }

  private void consume(Session session, long from, long end) {
    TopicPartition partition = new TopicPartition(name(), 0);
    try (var consumer =
        new KafkaConsumer<>(
            Map.of("bootstrap.servers", "localhost:" + session.broker().address().getPort()),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, from);
      double rate = 0;
      for (Duration time : List.of(session.windows().warmUp(), session.windows().measured())) {
        long startNs = System.nanoTime();
        long bytes = 0;
        while (System.nanoTime() - startNs < time.toNanos()) {
          for (var record : consumer.poll(time)) {
            bytes += record.value().length;
          }
          // Rewind before the next fetch reaches the log end and waits there.
          if (consumer.position(partition) >= end - 5_000) {
            consumer.seek(partition, from);
          }
        }
        rate = bytes * 1e3 / (System.nanoTime() - startNs);
      }
      session.record(Metric.TIERED_CONSUMER, rate);
    }
  }

  private static void seek(Session session, Filling.Filled filled, long segmentRecords)
      throws IOException {
    for (int segment = 0; segment < UNREAD_SEGMENTS; segment++) {
      long restedNs = System.nanoTime() + 200_000_000; // Let the last read-ahead finish.
      Tiering.await(() -> System.nanoTime() >= restedNs);
      try (LoadGenerator generator = session.generator()) {
        FetchWorkload workload =
            workload(filled, segment * segmentRecords + segmentRecords / 2, Long.MAX_VALUE);
        long startNs = System.nanoTime();
        generator.connect(workload, 1).fill();
        while (workload.bytes() == 0) {
          generator.pump(10);
        }
        session.record(Metric.TIERED_FIRST, (System.nanoTime() - startNs) / 1e6);
      }
    }
  }
}
