package io.barnabas.console.message;

import io.barnabas.observability.status.ConsoleMemory;
import java.util.List;

/**
 * A message that is too large for the console to decode.
 *
 * @param keyBytes -1 for a null key
 * @param valueBytes -1 for a null value
 */
record OversizedMessage(
    int partition,
    long offset,
    long timeMs,
    int keyBytes,
    int valueBytes,
    TransactionStatus status) {
  String reason() {
    return "the message at offset %d of partition %d is too large for the console, which decodes up to %d bytes and %d headers; read it with kafka-console-consumer.sh"
        .formatted(offset, partition, ConsoleMemory.READ_BYTES, PartitionReader.MAX_HEADERS);
  }

  /** The row that represents this message in a list. */
  Message placeholder() {
    return new Message(
        partition,
        offset,
        timeMs,
        unread(keyBytes, ""),
        unread(valueBytes, reason()),
        List.of(),
        status);
  }

  private static Payload unread(int bytes, String note) {
    return new Payload(bytes < 0 ? "none" : "binary", "", Math.max(0, bytes), bytes > 0, note);
  }
}
