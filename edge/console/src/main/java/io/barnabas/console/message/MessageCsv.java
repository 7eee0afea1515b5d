package io.barnabas.console.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.schema.ValueDecoder;
import io.barnabas.console.web.Csv;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes messages to be read in a spreadsheet: decoded, and binary as hexadecimal digits. */
record MessageCsv(Csv csv, @Nullable ValueDecoder decoder) implements Transfer.Sink {
  static MessageCsv begin(OutputStream out, @Nullable ValueDecoder decoder) throws IOException {
    return new MessageCsv(
        new Csv(out, List.of("partition", "offset", "time", "key", "value", "headers")), decoder);
  }

  @Override
  public void write(ConsumerRecord<ByteBuffer, ByteBuffer> record) throws IOException {
    ByteBuffer value = record.value();
    byte[] json = value == null || decoder == null ? null : Payload.decoded(value, decoder);
    csv.row(
        Arrays.asList(
            record.partition().partition(),
            record.offset(),
            record.timestampMs() < 0 ? null : Instant.ofEpochMilli(record.timestampMs()),
            text(record.key()),
            json == null ? text(value) : new String(json, UTF_8),
            record.headers().stream()
                .map(it -> it.key() + ": " + text(it.value()))
                .collect(Collectors.joining("\n"))));
  }

  private static @Nullable String text(@Nullable ByteBuffer payload) {
    if (payload == null) {
      return null;
    }
    String text = Payload.textOf(payload);
    return text == null ? "0x" + Payload.textOrHex(payload) : text;
  }
}
