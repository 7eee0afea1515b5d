package io.barnabas.record;

import static io.barnabas.record.RecordInput.require;

import io.barnabas.protocol.primitive.Varint;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over a batch's records in bounded memory, whatever their size, without allocating per
 * record. Keys and values are passed to callbacks in pieces that are valid only during the call.
 */
public abstract class RecordScanner implements AutoCloseable {
  protected final RecordInput in;
  private long keyStart;
  private int keyBytes;
  private long valueStart;
  private int valueBytes;

  protected RecordScanner(RecordInput in) {
    this.in = in;
  }

  /**
   * Advances to the next record and checks its structure. Returns false at the end of the batch.
   *
   * @throws InvalidBatchException if the next bytes are neither a record nor the batch's end
   */
  public abstract boolean next();

  public abstract long offset();

  /** Milliseconds since the epoch, -1 if the record has none. */
  public abstract long timestampMs();

  /** The size of the headers in format v2, with their count. */
  protected abstract int headersBytes();

  protected abstract void copyHeaders(Consumer<ByteBuffer> sink);

  /** The size of the key, -1 for null. */
  public final int keyBytes() {
    return keyBytes;
  }

  /** The size of the value, -1 in a tombstone. */
  public final int valueBytes() {
    return valueBytes;
  }

  public final void copyKey(Consumer<ByteBuffer> sink) {
    in.copy(keyStart, keyBytes, sink);
  }

  public final void copyValue(Consumer<ByteBuffer> sink) {
    in.copy(valueStart, valueBytes, sink);
  }

  /** The first eight bytes of the key or value, big-endian and padded with zeros. */
  public final long head(boolean ofKey) {
    return ofKey ? in.head(keyStart, keyBytes) : in.head(valueStart, valueBytes);
  }

  /** The beginning of a key or value that is not null. Valid until {@link #next}. */
  public final ByteBuffer prefix(boolean ofKey, int maxBytes) {
    return in.slice(
        ofKey ? keyStart : valueStart, Math.min(ofKey ? keyBytes : valueBytes, maxBytes));
  }

  public final boolean hasHeaders() {
    return headersBytes() > 1;
  }

  /**
   * Finds the last value of each header; null where it is absent or null. The values are valid
   * until {@link #next}.
   */
  public void lastHeaders(byte[][] names, @Nullable ByteBuffer[] values) {
    Arrays.fill(values, null);
  }

  /** The whole key in a new array. */
  public final @Nullable ByteBuffer keyCopy() {
    return copyOf(keyStart, keyBytes);
  }

  /** The whole value in a new array. */
  public final @Nullable ByteBuffer valueCopy() {
    return copyOf(valueStart, valueBytes);
  }

  private @Nullable ByteBuffer copyOf(long start, int length) {
    if (length < 0) {
      return null;
    }
    ByteBuffer bytes = ByteBuffer.allocate(length);
    in.copy(start, length, bytes::put);
    return bytes.flip();
  }

  /** Copies the headers. Returns empty if they exceed either limit. */
  public final Optional<List<RecordHeader>> headers(int maxCount, int maxBytes) {
    if (headersBytes() > maxBytes) {
      return Optional.empty();
    }
    ByteBuffer bytes = ByteBuffer.allocate(headersBytes());
    copyHeaders(bytes::put);
    int count = Varint.readSigned(bytes.flip());
    return count > maxCount
        ? Optional.empty()
        : Optional.of(RecordCursor.readHeaders(bytes, count));
  }

  /** Decompressed bytes up to the end of this record. */
  public final long expandedBytes() {
    return in.position();
  }

  protected final void skipKey(int length, long recordEnd) {
    keyStart = in.position();
    keyBytes = skipField(length, recordEnd);
  }

  protected final void skipValue(int length, long recordEnd) {
    valueStart = in.position();
    valueBytes = skipField(length, recordEnd);
  }

  /** Any negative length means null, as in Kafka. */
  final int skipField(int length, long recordEnd) {
    int bytes = Math.max(0, length);
    require(bytes <= recordEnd - in.position(), "a field is longer than its record");
    in.skip(bytes);
    return Math.max(-1, length);
  }

  @Override
  public final void close() {
    in.close();
  }
}
