package io.barnabas.record.codec;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** Compresses a small batch in one call. Only a larger one pays for the library's stream. */
@SuppressWarnings("ByteBufferBackingArray") // pooled buffers begin where their arrays do
abstract class SmallBatchOutputStream extends OutputStream {
  /** The size of one LZ4 block. Even incompressible input of this size fits a pooled buffer. */
  private static final int MAX_BYTES = 64 << 10;

  private final OutputStream out;
  private @Nullable ByteBuffer gathered = CodecPool.BUFFERS.acquire().clear().limit(MAX_BYTES);
  private @Nullable OutputStream stream;

  SmallBatchOutputStream(OutputStream out) {
    this.out = out;
  }

  abstract OutputStream openStream() throws IOException;

  /** Puts a whole frame into a little-endian heap buffer. */
  abstract void compress(byte[] plain, int length, ByteBuffer frame);

  @Override
  public final void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public final void write(byte[] bytes, int offset, int length) throws IOException {
    if (gathered != null && length <= gathered.remaining()) {
      gathered.put(bytes, offset, length);
    } else {
      stream().write(bytes, offset, length);
    }
  }

  @Override
  public final void flush() throws IOException {
    stream().flush();
  }

  private OutputStream stream() throws IOException {
    ByteBuffer plain = gathered;
    if (plain != null) {
      gathered = null;
      stream = openStream();
      stream.write(plain.array(), 0, plain.position());
      CodecPool.BUFFERS.release(plain);
    }
    if (stream == null) {
      throw new IOException("the stream is closed");
    }
    return stream;
  }

  @Override
  public final void close() throws IOException {
    ByteBuffer plain = gathered;
    gathered = null;
    if (stream != null) {
      stream.close();
    } else if (plain != null) {
      ByteBuffer frame = CodecPool.BUFFERS.acquire();
      try (out) {
        compress(plain.array(), plain.position(), frame.clear().order(ByteOrder.LITTLE_ENDIAN));
        out.write(frame.array(), 0, frame.position());
      } finally {
        CodecPool.BUFFERS.release(frame.order(ByteOrder.BIG_ENDIAN));
        CodecPool.BUFFERS.release(plain);
      }
    }
  }
}
