package io.barnabas.conformance.registry;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Wraps Kafka's producer to send each list of records as one batch. */
record ValidatedWriter(KafkaProducer<byte[], byte[]> producer) implements AutoCloseable {
  static final String VALUES = "confluent.value.schema.validation";

  static ValidatedWriter to(String servers, Map<String, ?> more) {
    Map<String, Object> settings =
        new HashMap<>(
            Map.of("bootstrap.servers", servers, "linger.ms", 20_000, "batch.size", 1 << 20));
    settings.putAll(more);
    return new ValidatedWriter(
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()));
  }

  static byte[] framed(int id, int bodyBytes) {
    return ByteBuffer.allocate(5 + bodyBytes).putInt(1, id).array();
  }

  List<String> values(String topic, byte[]... values) {
    return send(
        Stream.of(values)
            .map(it -> new ProducerRecord<byte[], byte[]>(topic, 0, null, it))
            .toList());
  }

  /** Returns each record's offset or error. */
  List<String> send(List<ProducerRecord<byte[], byte[]>> records) {
    var sent = records.stream().map(producer::send).toList();
    producer.flush();
    return sent.stream()
        .map(
            it ->
                it.state() == Future.State.SUCCESS
                    ? "offset " + it.resultNow().offset()
                    : it.exceptionNow().toString())
        .toList();
  }

  @Override
  public void close() {
    producer.close(Duration.ZERO);
  }
}
