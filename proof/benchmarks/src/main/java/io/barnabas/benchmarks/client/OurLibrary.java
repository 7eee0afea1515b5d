package io.barnabas.benchmarks.client;

import static java.util.Objects.requireNonNull;

import io.barnabas.client.Barnabas;
import io.barnabas.client.Deserializer;
import io.barnabas.client.Serializer;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.StartPosition;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import java.time.Duration;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Uses our client library. */
final class OurLibrary implements Library {
  private final Barnabas barnabas;
  private final String topic;
  private @Nullable Producer<byte[], byte[]> producer;
  private @Nullable Consumer<byte[], byte[]> consumer;

  OurLibrary(String server, String topic) {
    this.barnabas = Barnabas.connect(server);
    this.topic = topic;
  }

  @Override
  public void produce(byte[] value, int records) {
    if (producer == null) {
      producer = barnabas.producer(Serializer.bytes(), Serializer.bytes());
    }
    for (int i = 0; i < records; i++) {
      producer.send(new ProducerRecord<>(topic, value));
    }
    producer.flush();
  }

  @Override
  public void sendAndWait(byte[] value) {
    barnabas.send(topic, null, value);
  }

  @Override
  public long consume(int records) {
    long bytes = 0;
    if (consumer == null) {
      consumer = barnabas.consumer("", Deserializer.bytes(), Deserializer.bytes());
    }
    consumer.assign(
        consumer.partitionsOf(topic).stream()
            .collect(Collectors.toMap(one -> one, _ -> new StartPosition.Earliest())));
    for (int read = 0; read < records; ) {
      for (var record : consumer.poll(Duration.ofSeconds(1))) {
        bytes += requireNonNull(record.value()).length;
        read++;
      }
    }
    return bytes;
  }

  @Override
  public void close() {
    barnabas.close();
  }
}
