package io.barnabas.benchmarks.endurance;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sessions of Kafka's producer and of the client library's. */
record JavaProducers(Deployment cluster, Workers workers) {
  KafkaProducer<String, String> open(Map<String, String> configs) {
    return new KafkaProducer<>(
        cluster.client(configs), new StringSerializer(), new StringSerializer());
  }

  private static ProducerRecord<String, String> record(
      String topic, int partition, String value, Map<String, String> headers) {
    ProducerRecord<String, String> record = new ProducerRecord<>(topic, partition, "key", value);
    headers.forEach(
        (name, text) -> record.headers().add(name, text.getBytes(StandardCharsets.UTF_8)));
    return record;
  }

  private static List<ProducerRecord<String, String>> records(
      String topic, Ledger.Batch batch, Map<String, String> headers) {
    return batch.values().stream()
        .map(it -> record(topic, batch.partition(), it, headers))
        .toList();
  }

  static void send(
      KafkaProducer<String, String> producer, List<ProducerRecord<String, String>> records)
      throws Exception {
    for (Future<?> sent : records.stream().map(producer::send).toList()) {
      sent.get();
    }
  }

  /** An idempotent producer retries by itself, so the loss of one node must not fail a send. */
  static void mustSucceed(String topic, Workers.Round write) {
    try {
      write.run();
    } catch (Exception e) {
      throw new AssertionError("Producing to " + topic + " failed", e);
    }
  }

  void plain(Ledger ledger, Map<String, String> configs) {
    try (var producer = open(configs)) {
      write(ledger, () -> send(producer, records(ledger.topic(), ledger.next(), Map.of())));
    }
  }

  private void write(Ledger ledger, Workers.Round batch) {
    mustSucceed(
        ledger.topic(),
        () ->
            workers.session(
                () -> {
                  batch.run();
                  ledger.acknowledge();
                }));
  }

  /** Each batch is followed by a record that is cancelled before it is due. */
  void scheduled(String scheduleTopic, Ledger ledger) {
    try (var producer = open(Map.of())) {
      write(
          ledger,
          () -> {
            Ledger.Batch batch = ledger.next();
            String id = UUID.randomUUID().toString();
            var records =
                new ArrayList<>(
                    records(
                        scheduleTopic, batch, Map.of("schedule-at", Long.toString(batch.dueMs()))));
            for (var headers :
                List.of(
                    Map.of("schedule-id", id, "schedule-delay", "90s"),
                    Map.of("schedule-cancel", id))) {
              records.add(record(scheduleTopic, batch.partition(), Ledger.WITHDRAWN, headers));
            }
            send(producer, records);
          });
    }
  }

  /** Aborts a transaction on all partitions after every third commit. The id is left to expire. */
  void transactional(Ledger ledger) throws Exception {
    try (var producer =
        open(
            Map.of(
                "transactional.id",
                UUID.randomUUID().toString(),
                "max.block.ms",
                Long.toString(Workers.PATIENCE.toMillis())))) {
      producer.initTransactions();
      workers.session(
          () -> {
            Ledger.Batch batch = ledger.next();
            producer.beginTransaction();
            send(producer, records(ledger.topic(), batch, Map.of()));
            producer.flush();
            producer.commitTransaction();
            ledger.acknowledge();
            if (batch.partition() == 0) {
              producer.beginTransaction();
              send(
                  producer,
                  IntStream.range(0, Ledger.PARTITIONS)
                      .mapToObj(it -> record(ledger.topic(), it, Ledger.WITHDRAWN, Map.of()))
                      .toList());
              producer.abortTransaction();
            }
          });
    }
  }
}
