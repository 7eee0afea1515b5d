package io.barnabas.conformance.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Routine shutdowns, after which Kafka keeps serving from the remaining nodes. */
final class StoppedNodes {
  private static final String ORDERS = "orders";
  private static final TopicPartition PARTITION = new TopicPartition(ORDERS, 0);

  /** More than twice the time that a broker needs to detect a slow disk. */
  private static final Duration SLOW_PERIOD = Duration.ofSeconds(12);

  private StoppedNodes() {}

  /** Node 1 is the controller, and nodes 2 and 3 are brokers. */
  static void stopLeaderOfSlowFollower(AccidentRun run) throws Exception {
    run.begin(1, 2, 3);
    run.create(ORDERS, 2, 3);
    run.configure(ORDERS, "min.insync.replicas", "1");
    try (Closeable _ = run.cluster.process(3).delaySyncs(300);
        var producer = run.producer(30_000, 16_384)) {
      run.cluster.await(() -> run.shell(3, "grep -q attached syncs"));
      long endNs = System.nanoTime() + SLOW_PERIOD.toNanos();
      while (System.nanoTime() < endNs) {
        run.send(producer, ORDERS, 1).get();
      }
      run.stop(2);
      run.expectRecords(ORDERS);
      run.expect("writes", () -> run.write(ORDERS, 1));
    }
  }

  static void stopTwoOfThree(AccidentRun run) throws Exception {
    run.begin(1, 2, 3);
    run.create(ORDERS, 1, 2, 3);
    run.write(ORDERS, 100);
    try (var consumer = consumer(run)) {
      consumer.commitSync(Map.of(PARTITION, new OffsetAndMetadata(40)), Duration.ofMinutes(1));
    }
    run.cluster.awaitWhole();

    run.stop(1, 2);

    try (var consumer = consumer(run)) {
      run.expect(
          "the end offset",
          () -> assertThat(consumer.endOffsets(List.of(PARTITION))).containsEntry(PARTITION, 100L));
      run.expect(
          "the committed offset",
          () ->
              assertThat(consumer.committed(Set.of(PARTITION)).get(PARTITION).offset())
                  .isEqualTo(40));
      run.expect(
          "a consumer reads on",
          () ->
              assertThat(consumer.poll(Duration.ofSeconds(5)))
                  .first()
                  .matches(it -> it.offset() == 40));
    }
  }

  private static KafkaConsumer<byte[], byte[]> consumer(AccidentRun run) {
    Map<String, Object> configs =
        Map.of(
            "bootstrap.servers",
            run.cluster.broker(3).bootstrapServers(),
            "group.id",
            "billing",
            "enable.auto.commit",
            false,
            "default.api.timeout.ms",
            10_000);
    var consumer =
        new KafkaConsumer<>(configs, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    consumer.assign(List.of(PARTITION));
    return consumer;
  }
}
