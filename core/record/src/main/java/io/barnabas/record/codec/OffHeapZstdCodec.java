package io.barnabas.record.codec;

import com.github.luben.zstd.EndDirective;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Zstandard without handing an array to native code. G1 of JDK 25 to 25.0.2 may move an array while
 * it is pinned (JDK-8377811), which corrupts what {@link ZstdCodec} reads and writes.
 */
@SuppressWarnings("ByteBufferBackingArray") // pooled buffers begin where their arrays do
public final class OffHeapZstdCodec implements Codec {
  /** Whether this JVM has the G1 pinning bug. */
  public static final boolean IS_NEEDED = hasPinningBug(Runtime.version()) && mayUseG1();

  /** Direct buffers. The garbage collector frees any that the pool does not keep. */
  private static final CodecPool<ByteBuffer> DIRECT =
      new CodecPool<>(
          2 * CodecPool.MAX_CONTEXTS,
          () -> ByteBuffer.allocateDirect(CodecPool.BUFFER_BYTES),
          buffer -> {});

  static boolean hasPinningBug(Runtime.Version jdk) {
    return jdk.feature() == 25 && jdk.update() < 3;
  }

  private static boolean mayUseG1() {
    return ModuleLayer.boot().findModule("java.management").isEmpty()
        || ManagementFactory.getGarbageCollectorMXBeans().stream()
            .anyMatch(it -> it.getName().startsWith("G1"));
  }

  @Override
  public OutputStream compressing(OutputStream out, int level) {
    return new Compressing(out, level);
  }

  @Override
  public InputStream decompressing(ByteBuffer packed) {
    return new Decompressing(packed.slice());
  }

  private static final class Compressing extends OutputStream {
    private final OutputStream out;
    private final ZstdCompressCtx context;
    private final ByteBuffer plain = DIRECT.acquire().clear();
    private boolean isClosed;

    Compressing(OutputStream out, int level) {
      this.out = out;
      this.context = new ZstdCompressCtx().setLevel(level);
    }

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      if (isClosed) {
        throw new IOException("the stream is closed");
      }
      for (int done = 0; done < length; ) {
        if (!plain.hasRemaining()) {
          compress(EndDirective.CONTINUE);
        }
        int count = Math.min(length - done, plain.remaining());
        plain.put(bytes, offset + done, count);
        done += count;
      }
    }

    private void compress(EndDirective directive) throws IOException {
      ByteBuffer packed = DIRECT.acquire();
      ByteBuffer copy = CodecPool.BUFFERS.acquire();
      try {
        plain.flip();
        boolean isDone;
        do {
          isDone = context.compressDirectByteBufferStream(packed.clear(), plain, directive);
          out.write(copy.clear().put(packed.flip()).array(), 0, packed.limit());
        } while (directive == EndDirective.END ? !isDone : plain.hasRemaining());
      } finally {
        plain.clear();
        CodecPool.BUFFERS.release(copy);
        DIRECT.release(packed);
      }
    }

    @Override
    public void close() throws IOException {
      if (!isClosed) {
        isClosed = true;
        try (out;
            context) {
          compress(EndDirective.END);
        } finally {
          DIRECT.release(plain);
        }
      }
    }
  }

  private static final class Decompressing extends BlockInputStream {
    /** Matches Kafka's read size, which determines the wrong content sizes that zstd detects. */
    private static final int READ_BYTES = 16 << 10;

    private final ByteBuffer rest;
    private final ZstdDecompressCtx context = new ZstdDecompressCtx();
    private final ByteBuffer packed = DIRECT.acquire().limit(0);
    private final ByteBuffer plain = DIRECT.acquire();
    private boolean isBetweenFrames = true;

    Decompressing(ByteBuffer rest) {
      this.rest = rest;
    }

    @Override
    @Nullable ByteBuffer nextBlock() throws IOException {
      if (!packed.hasRemaining()) {
        int count = Math.min(rest.remaining(), packed.capacity());
        packed.clear().put(rest.slice(rest.position(), count)).flip();
        rest.position(rest.position() + count);
      }
      boolean isAtEnd = !packed.hasRemaining();
      if (isAtEnd && isBetweenFrames) {
        return null;
      }
      plain.clear().limit(READ_BYTES);
      try {
        isBetweenFrames = context.decompressDirectByteBufferStream(plain, packed);
      } catch (ZstdException e) {
        throw new IOException(e);
      }
      if (isAtEnd && !isBetweenFrames && plain.position() == 0) {
        throw new IOException("the zstd frame is cut short");
      }
      return plain.flip();
    }

    @Override
    void release() {
      context.close();
      DIRECT.release(packed);
      DIRECT.release(plain);
    }
  }
}
