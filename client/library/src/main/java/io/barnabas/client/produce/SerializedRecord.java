package io.barnabas.client.produce;

import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of a record as bytes.
 *
 * <p>Internal: applications have no use for it.
 *
 * @param callback null if nobody wants to hear what becomes of it
 */
public record SerializedRecord(
    long timestampMs,
    @Nullable ByteBuffer key,
    @Nullable ByteBuffer value,
    List<RecordHeader> headers,
    @Nullable SendCallback callback) {
  /** What a record takes beside key, value and headers, at most. */
  private static final int OVERHEAD_BYTES = 32;

  private static final int MAX_UTF_8_BYTES = 3;

  public SerializedRecord(
      long timestampMs,
      @Nullable ByteBuffer key,
      @Nullable ByteBuffer value,
      List<RecordHeader> headers) {
    this(timestampMs, key, value, headers, null);
  }

  /** What it takes in a batch, at most. */
  int maxBytes() {
    int size = OVERHEAD_BYTES + bytes(key) + bytes(value);
    for (RecordHeader header : headers) {
      size += OVERHEAD_BYTES + MAX_UTF_8_BYTES * header.key().length() + bytes(header.value());
    }
    return size;
  }

  private static int bytes(@Nullable ByteBuffer buffer) {
    return buffer == null ? 0 : buffer.remaining();
  }
}
