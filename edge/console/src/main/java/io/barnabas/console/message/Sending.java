package io.barnabas.console.message;

import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Serializer;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.client.produce.RecordMetadata;
import io.barnabas.console.figures.ConsoleMemory;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends messages that a person has written. */
public final class Sending {
  static final ClientProperties SOON =
      new ClientProperties(
          Map.of(
              "delivery.timeout.ms",
              "10000",
              "request.timeout.ms",
              "10000",
              "buffer.memory",
              Integer.toString(ConsoleMemory.MESSAGE_BYTES),
              "linger.ms",
              "0"));

  private Sending() {}

  /**
   * A message to be sent.
   *
   * @param partition null to let the key decide
   * @param key null for none
   * @param value null for a tombstone
   */
  public record Draft(
      @Nullable Integer partition,
      @Nullable String key,
      @Nullable String value,
      @Nullable Map<String, String> headers) {}

  /** Sends one message, and waits until it is written. */
  public static void send(Cluster cluster, String topic, Draft draft) {
    Map<String, String> headers = draft.headers() == null ? Map.of() : draft.headers();
    List<RecordHeader> all =
        headers.entrySet().stream()
            .map(
                header ->
                    new RecordHeader(header.getKey(), ByteBuffer.wrap(bytes(header.getValue()))))
            .toList();
    try (Producer<String, String> producer =
        Producer.open(cluster, SOON, Serializer.string(), Serializer.string())) {
      RecordMetadata _ =
          producer
              .send(
                  new ProducerRecord<>(
                      topic, draft.partition(), null, draft.key(), draft.value(), all))
              .await();
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
