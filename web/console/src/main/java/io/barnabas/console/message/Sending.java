package io.barnabas.console.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Serializer;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.client.produce.RecordMetadata;
import io.barnabas.console.schema.Encoding;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.observability.status.ConsoleMemory;
import io.barnabas.record.RecordHeader;
import io.barnabas.schema.decode.Framed;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends messages that a person has written. */
public final class Sending {
  private static final ClientProperties SOON =
      new ClientProperties(
          Map.of(
              "delivery.timeout.ms",
              "10000",
              "request.timeout.ms",
              "10000",
              "buffer.memory",
              Integer.toString(ConsoleMemory.MESSAGE_BYTES),
              "max.request.size",
              Integer.toString(ConsoleMemory.MESSAGE_BYTES),
              "linger.ms",
              "0",
              "max.block.ms",
              "15000",
              "producer.create.topics",
              "false"));

  private Sending() {}

  /**
   * A message to be sent.
   *
   * @param partition null to let the key decide
   * @param key null for none
   * @param value null for a tombstone
   * @param headerList follows the headers; a name may be in it several times
   */
  public record Draft(
      @Nullable Integer partition,
      @Nullable String key,
      @Nullable String value,
      @Nullable Map<String, String> headers,
      @Nullable List<DraftHeader> headerList) {}

  /**
   * A header as it was typed.
   *
   * @param original instead of name and value, the index of a header of the message that is sent
   *     again
   */
  public record DraftHeader(
      @Nullable String name, @Nullable String value, @Nullable Integer original) {
    private RecordHeader among(List<RecordHeader> originals) {
      if (original != null && original >= 0 && original < originals.size()) {
        return originals.get(original);
      }
      if (name == null) {
        throw new BadRequestException("a header needs a name");
      }
      return new RecordHeader(name, encodeOrNull(value));
    }
  }

  /** What replaces a key or value; null for none. */
  record Edit(@Nullable String text) {
    private @Nullable ByteBuffer encode(
        ConsumerRecord<ByteBuffer, ByteBuffer> original,
        boolean isKey,
        Encoding encoding,
        List<RecordHeader> headers) {
      Optional<ByteBuffer> alike =
          Optional.ofNullable(text).flatMap(it -> encoding.like(original, isKey, it));
      if (alike.isPresent()) {
        return alike.get();
      }
      return isKey
          ? encodeOrNull(text, encoding::key, Framed.KEY_HEADER, headers)
          : encodeOrNull(text, encoding::value, Framed.VALUE_HEADER, headers);
    }
  }

  /** What differs when a message is sent again. A part that is null keeps its bytes. */
  record Edits(
      @Nullable Edit key,
      @Nullable Edit value,
      @Nullable List<DraftHeader> headers,
      @Nullable Integer partition) {}

  static void send(Cluster cluster, String topic, Draft draft, Encoding encoding) {
    List<RecordHeader> headers = new ArrayList<>();
    if (draft.headers() != null) {
      draft
          .headers()
          .forEach((name, value) -> headers.add(new RecordHeader(name, encodeOrNull(value))));
    }
    if (draft.headerList() != null) {
      draft.headerList().forEach(header -> headers.add(header.among(List.of())));
    }
    ByteBuffer key = encodeOrNull(draft.key(), encoding::key, Framed.KEY_HEADER, headers);
    ByteBuffer value = encodeOrNull(draft.value(), encoding::value, Framed.VALUE_HEADER, headers);
    send(cluster, new ProducerRecord<>(topic, draft.partition(), null, key, value, headers));
  }

  /**
   * Sends a message again, with the present time. It keeps its partition, unless another is chosen
   * or its key is new.
   */
  static void resend(
      Cluster cluster,
      ConsumerRecord<ByteBuffer, ByteBuffer> original,
      Edits edits,
      Encoding encoding) {
    List<RecordHeader> headers =
        new ArrayList<>(
            edits.headers() == null
                ? original.headers()
                : edits.headers().stream().map(it -> it.among(original.headers())).toList());
    ByteBuffer key =
        edits.key() == null
            ? original.key()
            : edits.key().encode(original, true, encoding, headers);
    ByteBuffer value =
        edits.value() == null
            ? original.value()
            : edits.value().encode(original, false, encoding, headers);
    Integer partition = edits.partition();
    if (partition == null && edits.key() == null) {
      partition = original.partition().partition();
    }
    send(cluster, new ProducerRecord<>(original.topic(), partition, null, key, value, headers));
  }

  static void send(Cluster cluster, ProducerRecord<ByteBuffer, ByteBuffer> record) {
    try (Producer<ByteBuffer, ByteBuffer> producer = open(cluster)) {
      RecordMetadata _ = producer.send(record).await();
    }
  }

  static Producer<ByteBuffer, ByteBuffer> open(Cluster cluster) {
    return Producer.openForBulk(cluster, SOON, Serializer.buffers(), Serializer.buffers());
  }

  private static @Nullable ByteBuffer encodeOrNull(@Nullable String text) {
    return text == null ? null : encode(text);
  }

  /** A schema id in a header would overrule the one before the new bytes, so it is removed. */
  private static @Nullable ByteBuffer encodeOrNull(
      @Nullable String text,
      Function<String, Optional<ByteBuffer>> bySchema,
      String idHeader,
      List<RecordHeader> headers) {
    if (text == null) {
      return null;
    }
    ByteBuffer plain = encode(text);
    Optional<ByteBuffer> encoded = bySchema.apply(text);
    headers.removeIf(it -> encoded.isPresent() && it.key().equals(idHeader));
    return encoded.orElse(plain);
  }

  /** Half of a surrogate pair is refused; it would become a question mark. */
  static ByteBuffer encode(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    if (!new String(bytes, UTF_8).equals(text)) {
      throw new BadRequestException("a text has an unpaired surrogate, which UTF-8 can't hold");
    }
    return ByteBuffer.wrap(bytes);
  }
}
