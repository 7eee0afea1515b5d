package io.barnabas.console.message;

import io.barnabas.console.figures.ConsoleMemory;
import java.util.List;

/**
 * A message that the console has no memory to decode.
 *
 * @param keyBytes -1 for a null key; likewise the value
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

  /** Its row in a list of messages. */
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
