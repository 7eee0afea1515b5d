package io.barnabas.console.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message as a line of a file, from which it can be sent again as it was.
 *
 * @param time milliseconds since the epoch, null for now
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record MessageLine(
    @Nullable Integer partition,
    @Nullable Long offset,
    @Nullable Long time,
    @Nullable Bytes key,
    @Nullable Bytes value,
    @Nullable List<Header> headers) {

  /** Bytes as a text or, where they are none, in base64. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Bytes(@Nullable String text, @Nullable String base64) {
    static @Nullable Bytes of(@Nullable ByteBuffer payload) {
      if (payload == null) {
        return null;
      }
      byte[] bytes = Payload.bytesOf(payload);
      String text = Payload.textOf(bytes, false);
      return text == null
          ? new Bytes(null, Base64.getEncoder().encodeToString(bytes))
          : new Bytes(text, null);
    }

    private ByteBuffer buffer() {
      if (text != null && base64 != null) {
        throw new BadRequestException("a key or value has text or base64, not both");
      }
      return text == null
          ? ByteBuffer.wrap(Base64.getDecoder().decode(base64 == null ? "" : base64))
          : Sending.encode(text);
    }
  }

  record Header(String name, @Nullable Bytes value) {}

  static MessageLine of(ConsumerRecord<ByteBuffer, ByteBuffer> record) {
    return new MessageLine(
        record.partition().partition(),
        record.offset(),
        record.timestampMs(),
        Bytes.of(record.key()),
        Bytes.of(record.value()),
        record.headers().isEmpty()
            ? null
            : record.headers().stream()
                .map(header -> new Header(header.key(), Bytes.of(header.value())))
                .toList());
  }

  /**
   * The message for another topic, or the same once more.
   *
   * @throws IllegalArgumentException if base64 is broken
   */
  ProducerRecord<ByteBuffer, ByteBuffer> to(String topic, long nowMs) {
    List<Header> all = headers == null ? List.of() : headers;
    return new ProducerRecord<>(
        topic,
        partition,
        time == null || time < 0 ? nowMs : time,
        key == null ? null : key.buffer(),
        value == null ? null : value.buffer(),
        all.stream()
            .map(
                header ->
                    new RecordHeader(
                        header.name(), header.value() == null ? null : header.value().buffer()))
            .toList());
  }

  MessageLine withoutPartition() {
    return new MessageLine(null, offset, time, key, value, headers);
  }

  MessageLine withoutTime() {
    return new MessageLine(partition, offset, null, key, value, headers);
  }
}
