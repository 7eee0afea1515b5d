package io.barnabas.record.codec;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** A stream of what was compressed block by block. */
@SuppressWarnings("ByteBufferBackingArray") // pooled buffers begin where their arrays do
class BlockInputStream extends InputStream {
  private ByteBuffer block = CodecPool.NO_BUFFER;
  private ByteBuffer large = CodecPool.NO_BUFFER;
  private @Nullable ByteBuffer pooled;
  private boolean closed;

  /**
   * A stream of what one call decompresses into a pooled buffer; null if it does not.
   *
   * @param decompress gives the size, or -1
   */
  static @Nullable InputStream ofOneBlock(ToIntFunction<byte[]> decompress) {
    BlockInputStream stream = new BlockInputStream();
    ByteBuffer plain = stream.room(CodecPool.BUFFER_BYTES);
    int plainBytes = decompress.applyAsInt(plain.array());
    if (plainBytes < 0) {
      stream.close();
      return null;
    }
    stream.block = plain.limit(plainBytes);
    return stream;
  }

  /** The bytes of the next block, decompressed; null after the last. */
  @Nullable ByteBuffer nextBlock() throws IOException {
    return null;
  }

  /** Frees what a subclass holds, at the first close. */
  void release() {}

  /** A heap buffer of at least this size for the next block. It may hold an earlier batch. */
  final ByteBuffer room(int bytes) {
    if (bytes > CodecPool.BUFFER_BYTES) {
      large = large.capacity() < bytes ? ByteBuffer.allocate(bytes) : large;
      return large.clear();
    }
    if (pooled == null) {
      pooled = CodecPool.BUFFERS.acquire();
    }
    return pooled.clear();
  }

  @Override
  public final int available() throws IOException {
    return fill() ? block.remaining() : 0;
  }

  @Override
  public final void close() {
    if (!closed) {
      closed = true;
      release();
    }
    if (pooled != null) {
      CodecPool.BUFFERS.release(pooled);
      pooled = null;
    }
  }

  @Override
  public final int read() throws IOException {
    return fill() ? block.get() & 0xff : -1;
  }

  @Override
  public final int read(byte[] target, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    if (!fill()) {
      return -1;
    }
    int count = Math.min(length, block.remaining());
    block.get(target, offset, count);
    return count;
  }

  /** Makes sure that the block has a byte to give; false at the end. */
  private boolean fill() throws IOException {
    if (closed) {
      throw new IOException("the stream is closed");
    }
    while (!block.hasRemaining()) {
      block = CodecPool.NO_BUFFER; // a failure must not leave the cleared buffer readable
      ByteBuffer next = nextBlock();
      if (next == null) {
        return false;
      }
      block = next;
    }
    return true;
  }
}
