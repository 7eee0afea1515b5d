package io.barnabas.benchmarks.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** Uses kafka-clients. */
final class KafkaLibrary implements Library {
  private final Map<String, Object> settings;
  private final String topic;
  private final KafkaProducer<byte[], byte[]> producer;
  private @Nullable KafkaConsumer<byte[], byte[]> consumer;

  KafkaLibrary(Map<String, Object> settings, String topic) {
    this.settings = settings;
    this.topic = topic;
    this.producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
  }

  @Override
  public void produce(byte[] value, int records) {
    for (int i = 0; i < records; i++) {
      var _ = producer.send(new ProducerRecord<>(topic, value));
    }
    producer.flush();
  }

  @Override
  public void sendAndWait(byte[] value) throws Exception {
    producer.send(new ProducerRecord<>(topic, value)).get();
  }

  @Override
  public long consume(int records) {
    long bytes = 0;
    if (consumer == null) {
      consumer =
          new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
      consumer.assign(
          IntStream.range(0, ClientWork.PARTITIONS)
              .mapToObj(index -> new TopicPartition(topic, index))
              .toList());
    }
    consumer.seekToBeginning(List.of());
    for (int read = 0; read < records; ) {
      for (var record : consumer.poll(Duration.ofSeconds(1))) {
        bytes += record.value().length;
        read++;
      }
    }
    return bytes;
  }

  @Override
  public void close() {
    producer.close();
    if (consumer != null) {
      consumer.close();
    }
  }
}
