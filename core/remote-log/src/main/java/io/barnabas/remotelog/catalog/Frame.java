package io.barnabas.remotelog.catalog;

import io.barnabas.environment.ObjectStoreException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * The envelope of stored metadata: the body's length, a CRC-32C of the rest, a version, the body.
 */
public final class Frame {
  private static final short VERSION = 1;
  private static final int CHECKED_FROM = 8;
  private static final int HEADER_BYTES = 10;

  private Frame() {}

  /** Builds a frame around a body of at most {@code maxBodyBytes}, which the writer fills in. */
  public static ByteBuffer write(int maxBodyBytes, Consumer<ByteBuffer> writer) {
    ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + maxBodyBytes);
    writer.accept(frame.position(CHECKED_FROM).putShort(VERSION));
    frame.flip().putInt(0, frame.limit() - HEADER_BYTES);
    return frame.putInt(Integer.BYTES, crc(frame.duplicate().position(CHECKED_FROM)));
  }

  /**
   * Reads the frame at the buffer's position, advances past it, and returns its body.
   *
   * @throws ObjectStoreException if the frame is corrupt, or was written by a later release
   */
  public static ByteBuffer read(String name, ByteBuffer bytes) {
    ByteBuffer frame = bytes.slice();
    int bodyBytes = frame.limit() < HEADER_BYTES ? -1 : frame.getInt();
    if (bodyBytes < 0
        || bodyBytes > frame.limit() - HEADER_BYTES
        || frame.getInt() != crc(frame.limit(HEADER_BYTES + bodyBytes))) {
      throw corrupt(name);
    }
    if (frame.getShort() != VERSION) {
      throw new ObjectStoreException(
          ObjectStoreException.Reason.MISCONFIGURED, name + " was written by a later release");
    }
    bytes.position(bytes.position() + frame.limit());
    return frame.slice();
  }

  public static ObjectStoreException corrupt(String name) {
    return new ObjectStoreException(
        ObjectStoreException.Reason.CORRUPT, name + " has a wrong checksum");
  }

  public static int crc(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.duplicate());
    return (int) crc.getValue();
  }

  static ByteBuffer join(ByteBuffer first, ByteBuffer second) {
    return join(List.of(first, second));
  }

  public static ByteBuffer join(List<ByteBuffer> parts) {
    ByteBuffer all = ByteBuffer.allocate(parts.stream().mapToInt(ByteBuffer::remaining).sum());
    parts.forEach(it -> all.put(it.duplicate()));
    return all.flip();
  }

  static <T> void putList(ByteBuffer out, List<T> items, Consumer<T> writer) {
    out.putInt(items.size());
    items.forEach(writer);
  }

  static <T> List<T> getList(ByteBuffer in, Supplier<T> reader) {
    return IntStream.range(0, in.getInt()).mapToObj(_ -> reader.get()).toList();
  }
}
