package io.barnabas.console.message;

import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.schema.Decoding;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A message as pages show it.
 *
 * @param time milliseconds since the epoch, -1 if it has none
 */
public record Message(
    int partition,
    long offset,
    long time,
    Payload key,
    Payload value,
    List<Header> headers,
    TransactionStatus status) {
  /** As much as fits a line, and what it leads to when it is opened. */
  static final int PREVIEW_BYTES = 2_000;

  static final int WHOLE_BYTES = 1 << 20;

  private static final int HEADER_OVERHEAD_BYTES = 128;

  /** One header. */
  public record Header(String name, Payload value) {}

  /**
   * Decodes a record.
   *
   * @param maxBytes what is longer is cut
   */
  static Message of(
      ConsumerRecord<ByteBuffer, ByteBuffer> record,
      TransactionStatus status,
      int maxBytes,
      Decoding decoding) {
    List<Header> headers = headersOf(record, maxBytes);
    Payload value =
        Payload.of(record.value(), maxBytes, decoding.value(record), decoding.formats().value());
    if (headers.size() < record.headers().size()) {
      // Marked as cut, the whole message is asked for when it is opened.
      value =
          new Payload(
              value.kind(),
              value.text(),
              value.bytes(),
              true,
              "%d of %d headers are shown".formatted(headers.size(), record.headers().size()),
              value.undecoded());
    }
    return new Message(
        record.partition().partition(),
        record.offset(),
        record.timestampMs(),
        Payload.of(record.key(), maxBytes, decoding.key(record), decoding.formats().key()),
        value,
        headers,
        status);
  }

  private static List<Header> headersOf(
      ConsumerRecord<ByteBuffer, ByteBuffer> record, int maxBytes) {
    List<Header> headers = new ArrayList<>();
    long room = 2L * maxBytes;
    for (RecordHeader header : record.headers()) {
      Payload value = Payload.of(header.value(), maxBytes);
      room -= HEADER_OVERHEAD_BYTES + header.key().length() + value.text().length();
      if (room < 0) {
        break;
      }
      headers.add(new Header(header.key(), value));
    }
    return headers;
  }
}
