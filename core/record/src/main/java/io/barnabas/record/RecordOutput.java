package io.barnabas.record;

import io.barnabas.record.codec.CodecPool;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** Compresses bytes as they come, so that only their compressed form is ever whole in memory. */
public final class RecordOutput implements Consumer<ByteBuffer>, AutoCloseable {
  private final OutputStream stream;
  private final ByteBuffer staged = CodecPool.BUFFERS.acquire().clear();
  private boolean closed;

  public RecordOutput(CompressionType compression, int level, GrowingBuffer out) {
    try {
      stream =
          compression == CompressionType.NONE ? out : compression.codec().compressing(out, level);
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** Returns the staging buffer, with at least this many bytes free for a few fields. */
  public ByteBuffer room(int bytes) {
    if (closed) {
      throw new IllegalStateException("the output is closed");
    }
    if (staged.remaining() < bytes) {
      drain();
    }
    return staged;
  }

  /** Writes the buffer's remaining bytes, without changing its position or limit. */
  @Override
  public void accept(ByteBuffer bytes) {
    int from = bytes.position();
    while (from < bytes.limit()) {
      int piece = Math.min(room(1).remaining(), bytes.limit() - from);
      staged.put(staged.position(), bytes, from, piece).position(staged.position() + piece);
      from += piece;
    }
  }

  private void drain() {
    int bytes = staged.position();
    try {
      staged.clear();
      stream.write(staged.array(), staged.arrayOffset(), bytes);
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** Completes the compressed form and frees the codec's native memory. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    try (stream) {
      drain();
    } catch (IOException e) {
      throw failed(e);
    } finally {
      CodecPool.BUFFERS.release(staged);
    }
  }

  private static UncheckedIOException failed(IOException cause) {
    return new UncheckedIOException("writing to memory failed", cause);
  }
}
