package io.barnabas.conformance.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.group.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** One partition that a test writes to at each of its steps. */
public final class Ledger {
  public static final TopicPartition PARTITION = new TopicPartition("ledger", 0);

  private final Map<String, Object> config;
  private final List<String> written = new ArrayList<>();

  public Ledger(String bootstrapServers) {
    config = Map.of("bootstrap.servers", bootstrapServers);
  }

  /**
   * Writes an entry with a new idempotent producer, then checks that the partition has every entry
   * exactly once.
   */
  public void add(String entry) throws Exception {
    try (var producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(PARTITION.topic(), 0, null, entry)).get();
    }
    written.add(entry);
    try (var consumer =
        new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(PARTITION));
      consumer.seek(PARTITION, 0);
      List<String> read = new ArrayList<>();
      Eventually.holds(
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(it -> read.add(it.value()));
            return read.size() >= written.size();
          },
          () -> read + " of " + written);
      assertThat(read).isEqualTo(written);
    }
  }
}
