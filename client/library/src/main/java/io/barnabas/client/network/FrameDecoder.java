package io.barnabas.client.network;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Splits a stream into length-prefixed frames, each in its own heap buffer. */
final class FrameDecoder {
  private static final int HTTP = 'H' << 24 | 'T' << 16 | 'T' << 8 | 'P';
  private static final int MAX_FRAME_BYTES = 1 << 30;

  /**
   * The most memory allocated on the basis of a length prefix alone. Larger frames grow as their
   * bytes arrive.
   */
  private static final int FIRST_ALLOCATION_BYTES = 16 << 20;

  /** The first three bytes of a TLS alert. */
  private static final int TLS_ALERT = 0x150303;

  private final ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);
  private final Queue<ByteBuffer> complete = new ArrayDeque<>();
  private final int maxBytes;
  private @Nullable ByteBuffer partial;

  FrameDecoder(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  void add(ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      ByteQueue.move(bytes, length);
      if (length.hasRemaining()) {
        return;
      }
      int size = length.getInt(0);
      ByteBuffer frame = partial == null ? allocate(size) : withRoom(partial, size);
      ByteQueue.move(bytes, frame);
      partial = frame;
      if (frame.position() == size) {
        complete.add(frame.flip());
        partial = null;
        length.clear();
      }
    }
  }

  private ByteBuffer allocate(int size) throws IOException {
    if (size >>> Byte.SIZE == TLS_ALERT) {
      throw new IOException("This is a TLS listener: set security.protocol=SSL or SASL_SSL");
    }
    if (size == HTTP) {
      throw new IOException("This is not a Kafka listener, but an HTTP server. Check the port");
    }
    if (size <= 0 || size > MAX_FRAME_BYTES) {
      throw new IOException(
          "This is not a Kafka listener: it announces a response of " + size + " bytes");
    }
    if (size > maxBytes) {
      throw new ResponseTooLargeException(size, maxBytes);
    }
    return ByteBuffer.allocate(Math.min(size, FIRST_ALLOCATION_BYTES));
  }

  private static ByteBuffer withRoom(ByteBuffer frame, int size) {
    return frame.hasRemaining()
        ? frame
        : ByteBuffer.allocate((int) Math.min(size, 4L * frame.capacity())).put(frame.flip());
  }

  @Nullable ByteBuffer poll() {
    return complete.poll();
  }
}
