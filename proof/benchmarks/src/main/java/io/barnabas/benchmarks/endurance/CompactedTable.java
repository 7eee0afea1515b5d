package io.barnabas.benchmarks.endurance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Updates and deletes the keys of a compacted topic, and compares the whole topic with a model. */
final class CompactedTable {
  static final String TOPIC = "compacted";

  private static final int KEYS = 150;

  private final JavaProducers producers;
  private final JavaConsumers consumers;
  private final Map<String, String> model = new HashMap<>();
  private int round;

  CompactedTable(JavaProducers producers, JavaConsumers consumers) {
    this.producers = producers;
    this.consumers = consumers;
  }

  /** The keys slide, so that tombstones have to expire. Each key is written once in a round. */
  void updateAndCompare() {
    List<ProducerRecord<String, String>> records = new ArrayList<>();
    String value = "%09d".formatted(round).repeat(50);
    for (int i = 0; i < KEYS; i++) {
      records.add(new ProducerRecord<>(TOPIC, "key-" + (round * 10 + i), i < 10 ? null : value));
    }
    if (round++ == 0) {
      records.add(new ProducerRecord<>(TOPIC, "never-updated", value));
    }
    try (var producer = producers.open(Map.of())) {
      JavaProducers.mustSucceed(TOPIC, () -> JavaProducers.send(producer, records));
    }
    records.forEach(it -> model.compute(it.key(), (_, _) -> it.value()));
    Map<String, String> found = read();
    Ledger.require(
        found.equals(model),
        "%s differs from what was written: %d keys for %d"
            .formatted(TOPIC, found.size(), model.size()));
  }

  private Map<String, String> read() {
    Map<String, String> found = new HashMap<>();
    try (var consumer = consumers.open(Map.of())) {
      consumer.assign(JavaConsumers.partitionsOf(TOPIC));
      var ends = consumer.endOffsets(consumer.assignment()).entrySet();
      while (ends.stream().anyMatch(it -> consumer.position(it.getKey()) < it.getValue())) {
        for (var record : consumer.poll(JavaConsumers.POLL)) {
          String value = record.value();
          Ledger.require(
              value == null || value.compareTo(found.getOrDefault(record.key(), "")) > 0,
              TOPIC
                  + ": "
                  + record.key()
                  + " is duplicated or reordered at offset "
                  + record.offset());
          found.compute(record.key(), (_, _) -> value);
        }
      }
    }
    return found;
  }
}
