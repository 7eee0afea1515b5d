package io.barnabas.objectstore.cloud;

import java.io.InputStream;
import java.nio.ByteBuffer;

/** An input stream over a heap or direct buffer, without copying the buffer. */
final class BufferStream extends InputStream {
  private final ByteBuffer rest;

  BufferStream(ByteBuffer content) {
    rest = content.duplicate();
  }

  @Override
  public int read() {
    return rest.hasRemaining() ? Byte.toUnsignedInt(rest.get()) : -1;
  }

  @Override
  public int read(byte[] into, int offset, int length) {
    int count = Math.min(length, rest.remaining());
    rest.get(into, offset, count);
    return count == 0 && length > 0 ? -1 : count;
  }
}
