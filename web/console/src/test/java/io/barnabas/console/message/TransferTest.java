package io.barnabas.console.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import io.barnabas.record.RecordHeader;
import io.barnabas.record.TimestampType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransferTest {
  private static ByteBuffer bytes(int... bytes) {
    ByteBuffer buffer = ByteBuffer.allocate(bytes.length);
    for (int one : bytes) {
      buffer.put((byte) one);
    }
    return buffer.flip();
  }

  private static ConsumerRecord<ByteBuffer, ByteBuffer> read(
      long timestampMs,
      @Nullable ByteBuffer key,
      @Nullable ByteBuffer value,
      List<RecordHeader> headers) {
    return new ConsumerRecord<>(
        new TopicPartition("orders", 3),
        7,
        timestampMs,
        TimestampType.CREATE_TIME,
        key,
        value,
        headers,
        0);
  }

  private static List<ProducerRecord<ByteBuffer, ByteBuffer>> read(String file) throws IOException {
    List<ProducerRecord<ByteBuffer, ByteBuffer>> messages = new ArrayList<>();
    ImportFile.read(
        new ByteArrayInputStream(file.getBytes(StandardCharsets.UTF_8)),
        (line, _) -> messages.add(line.to("copy", System.currentTimeMillis())));
    return messages;
  }

  @Test
  void aReplacementCharacterIsTextButMalformedBytesAreNot() {
    assertThat(Payload.textOf(bytes('a', 0xef, 0xbf, 0xbd))).isEqualTo("a\uFFFD");
    assertThat(Payload.textOf(bytes('a', 0xef, 0xbf))).isNull();
    assertThat(Payload.textOf(bytes(0xef, 0xbf, 0xbd, 0xed, 0xa0, 0x80))).isNull();
    assertThat(Payload.textOf(bytes('a', 0x7))).isNull();
  }

  @Test
  void aMessageComesBackByteByByte() throws IOException {
    ConsumerRecord<ByteBuffer, ByteBuffer> message =
        read(
            5_000,
            bytes(0xff, 0, 1),
            bytes(0xe6, 0xb6, 0x88, 10),
            List.of(new RecordHeader("a", null), new RecordHeader("a", bytes(0x80))));
    ConsumerRecord<ByteBuffer, ByteBuffer> tombstone = read(-1, null, null, List.of());
    String file =
        new String(Json.bytes(MessageLine.of(message)), StandardCharsets.UTF_8)
            + "\n\n"
            + new String(Json.bytes(MessageLine.of(tombstone)), StandardCharsets.UTF_8);

    List<ProducerRecord<ByteBuffer, ByteBuffer>> messages = read(file);

    assertThat(messages).hasSize(2);
    assertThat(messages.getFirst())
        .isEqualTo(
            new ProducerRecord<>(
                "copy", 3, 5_000L, message.key(), message.value(), message.headers()));
    assertThat(messages.getLast().key()).isNull();
    assertThat(messages.getLast().value()).isNull();
    assertThat(messages.getLast().timestampMs()).isPositive();
  }

  @Test
  void aBrokenLineIsNamed() {
    assertThatThrownBy(() -> read("{\"value\":{\"text\":\"a\"}}\nthis file breaks off"))
        .isInstanceOf(BadRequestException.class)
        .hasMessageStartingWith("line 2: ");
    assertThatThrownBy(() -> read("{\"value\":{\"base64\":\"?\"}}"))
        .hasMessageStartingWith("line 1: ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{\"price\": 1.10, \"id\":12345678901234567890}", "[1, 2]", "1.10", "true"})
  void aValueInJsonIsSentAsItIsWritten(String json) throws IOException {
    var message =
        read("\uFEFF{\"value\": "
                + json
                + " , \"headers\":{\"h\":\"A\"}, \"time\":\"1970-01-01T01:00:05+01:00\"}\r\n")
            .getFirst();
    assertThat(message)
        .isEqualTo(
            new ProducerRecord<>(
                "copy",
                null,
                5_000L,
                null,
                UTF_8.encode(json),
                List.of(new RecordHeader("h", bytes('A')))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "[{}]",
        "{}{}",
        "{\"vaule\":1}",
        "{\"key\":1,\"key\":2}",
        "{\"time\":\"01/02/2026\"}",
        "{\"headers\":[{}]}",
        "{\"partition\":1.5}",
        "{\"value\":\"\\ud800\"}",
        "{\"value\":{\"text\":\"a\",\"base64\":\"Yg==\"}}",
        "{\"headers\":["
      })
  void anAmbiguousLineIsRefused(String line) {
    assertThatThrownBy(() -> read("\n" + line))
        .isInstanceOf(BadRequestException.class)
        .hasMessageStartingWith("line 2: ");
  }
}
