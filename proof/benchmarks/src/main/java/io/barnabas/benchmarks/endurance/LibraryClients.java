package io.barnabas.benchmarks.endurance;

import io.barnabas.client.Barnabas;
import io.barnabas.client.Deserializer;
import io.barnabas.client.Serializer;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.client.produce.Sent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Sessions of Barnabas's client library. */
record LibraryClients(Deployment cluster) {
  void produce(Workers workers, Ledger ledger) {
    try (Barnabas client = cluster.library();
        var producer = client.producer(Serializer.string(), Serializer.string())) {
      JavaProducers.mustSucceed(
          ledger.topic(), () -> workers.session(() -> write(producer, ledger)));
    }
  }

  void consume(Workers workers, Ledger ledger) throws Exception {
    try (Barnabas client = cluster.library();
        var consumer = subscribe(client, ledger)) {
      workers.session(() -> read(consumer, ledger));
    }
  }

  /** Writes to each partition, and reads the records back in a group named after the topic. */
  void roundTrip(Ledger ledger) {
    try (Barnabas client = cluster.library();
        var producer = client.producer(Serializer.string(), Serializer.string());
        var consumer = subscribe(client, ledger)) {
      for (int i = 0; i < Ledger.PARTITIONS; i++) {
        write(producer, ledger);
      }
      while (!ledger.isDrained()) {
        read(consumer, ledger);
      }
    }
  }

  private static Consumer<String, String> subscribe(Barnabas client, Ledger ledger) {
    Consumer<String, String> consumer =
        client.consumer(ledger.topic(), Deserializer.string(), Deserializer.string());
    consumer.subscribe(List.of(ledger.topic()));
    return consumer;
  }

  private static void write(Producer<String, String> producer, Ledger ledger) {
    Ledger.Batch batch = ledger.next();
    List<Sent> sent = new ArrayList<>();
    for (String value : batch.values()) {
      sent.add(
          producer.send(
              new ProducerRecord<>(
                  ledger.topic(), batch.partition(), null, null, value, List.of())));
    }
    sent.forEach(Sent::await);
    ledger.acknowledge();
  }

  private static void read(Consumer<String, String> consumer, Ledger ledger) {
    Map<TopicPartition, CommittedOffset> next = new HashMap<>();
    for (var record : consumer.poll(Duration.ofSeconds(1))) {
      ledger.read(record.partition().partition(), record.offset(), String.valueOf(record.value()));
      next.put(record.partition(), CommittedOffset.at(record.offset() + 1));
    }
    consumer.commit(next);
    next.forEach((partition, it) -> ledger.committed(partition.partition(), it.offset() - 1));
  }
}
