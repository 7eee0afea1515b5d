package io.barnabas.client.handle;

import io.barnabas.client.Handling;
import io.barnabas.client.Serializer;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Holds a message in memory of its own. As a slice, it would keep the broker's whole answer alive.
 */
final class Held {
  /** So that small messages count too: each may have a thread that waits. */
  private static final int OVERHEAD_BYTES = 6_000;

  private final ConsumerRecord<ByteBuffer, ByteBuffer> record;

  Held(ConsumerRecord<ByteBuffer, ByteBuffer> fetched) {
    record = map(fetched, bytes -> ByteBuffer.wrap(Serializer.buffers().serialize(bytes)));
  }

  /** The message, with buffers that nobody has read yet. */
  ConsumerRecord<ByteBuffer, ByteBuffer> view() {
    return map(record, ByteBuffer::duplicate);
  }

  long offset() {
    return record.offset();
  }

  /** Equal for messages that have to wait for each other. */
  Object lane(Handling.Order order) {
    return switch (order) {
      case KEY -> record.key() == null ? this : record.key();
      case PARTITION -> record.partition();
      case NONE -> this;
    };
  }

  long sizeBytes() {
    return OVERHEAD_BYTES
        + size(record.key())
        + size(record.value())
        + record.headers().stream()
            .mapToLong(header -> header.key().length() + size(header.value()))
            .sum();
  }

  private static long size(@Nullable ByteBuffer bytes) {
    return bytes == null ? 0 : bytes.remaining();
  }

  private static ConsumerRecord<ByteBuffer, ByteBuffer> map(
      ConsumerRecord<ByteBuffer, ByteBuffer> from, UnaryOperator<ByteBuffer> change) {
    return new ConsumerRecord<>(
        from.partition(),
        from.offset(),
        from.timestampMs(),
        from.timestampType(),
        map(from.key(), change),
        map(from.value(), change),
        from.headers().stream()
            .map(one -> new RecordHeader(one.key(), map(one.value(), change)))
            .toList(),
        from.leaderEpoch());
  }

  private static @Nullable ByteBuffer map(
      @Nullable ByteBuffer bytes, UnaryOperator<ByteBuffer> change) {
    return bytes == null ? null : change.apply(bytes);
  }

  @Override
  public String toString() {
    return record.partition() + " at offset " + record.offset();
  }
}
