package io.barnabas.console.message;

import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.schema.Decoded;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.schema.PayloadFormat;
import io.barnabas.console.web.Csv;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes messages as CSV for spreadsheets. Payloads are decoded, and binary data is written in
 * hexadecimal.
 */
record MessageCsv(Csv csv, Decoding decoding) implements Transfer.Sink {
  static MessageCsv begin(OutputStream out, Decoding decoding) throws IOException {
    return new MessageCsv(
        new Csv(out, List.of("partition", "offset", "time", "key", "value", "headers")), decoding);
  }

  @Override
  public void write(ConsumerRecord<ByteBuffer, ByteBuffer> record) throws IOException {
    csv.row(
        Arrays.asList(
            record.partition().partition(),
            record.offset(),
            record.timestampMs() < 0 ? null : Instant.ofEpochMilli(record.timestampMs()),
            cell(decoding.formats().key(), decoding.key(record), record.key()),
            cell(decoding.formats().value(), decoding.value(record), record.value()),
            record.headers().stream()
                .map(it -> it.key() + ": " + text(it.value()))
                .collect(Collectors.joining("\n"))));
  }

  private static @Nullable Object cell(
      PayloadFormat format, Decoded decoded, @Nullable ByteBuffer payload) {
    String text = format.textOf(decoded);
    if (text == null) {
      return text(payload);
    }
    // Pass a negative number as a number: Csv would escape it with an apostrophe if it were text.
    boolean isNumber =
        format == PayloadFormat.INTEGER
            || format == PayloadFormat.LONG
            || format == PayloadFormat.DOUBLE;
    return isNumber && text.matches("-[\\d.]{1,15}") ? new BigDecimal(text) : text;
  }

  private static @Nullable String text(@Nullable ByteBuffer payload) {
    if (payload == null) {
      return null;
    }
    String text = Payload.textOf(payload);
    return text == null ? "0x" + Payload.textOrHex(payload) : text;
  }
}
