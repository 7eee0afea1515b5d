package io.barnabas.record.codec;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Zstandard frames (KIP-110). Levels -131072 to 22. */
@SuppressWarnings("ByteBufferBackingArray") // pooled buffers begin where their arrays do
public final class ZstdCodec implements Codec {
  private static final int MAGIC = 0xfd2fb528;
  private static final int SINGLE_SEGMENT_FLAG = 0x20;
  private static final int CHECKSUM_FLAG = 0x04;
  private static final int DICTIONARY_MASK = 0x03;
  private static final int BLOCK_HEADER_BYTES = 3;
  private static final int MAX_HEADERS_BYTES = 14 + BLOCK_HEADER_BYTES;
  private static final int RUN_LENGTH_BLOCK = 1;

  /** Streams, and so consumers, refuse a window above 2^27 bytes. A single call would not. */
  private static final int MAX_WINDOW_LOG = 26;

  // Used for single calls only: those begin afresh, and leave no window in the context.
  private static final CodecPool<ZstdDecompressCtx> DECOMPRESSORS =
      new CodecPool<>(CodecPool.MAX_CONTEXTS, ZstdDecompressCtx::new, ZstdDecompressCtx::close);
  private static final CodecPool<ZstdCompressCtx> COMPRESSORS =
      new CodecPool<>(CodecPool.MAX_CONTEXTS, ZstdCompressCtx::new, ZstdCompressCtx::close);

  @Override
  public OutputStream compressing(OutputStream out, int level) throws IOException {
    return new SmallBatchOutputStream(out) {
      @Override
      OutputStream openStream() throws IOException {
        return new ZstdOutputStreamNoFinalizer(out, RecyclingBufferPool.INSTANCE, level);
      }

      @Override
      void compress(byte[] plain, int length, ByteBuffer frame) {
        ZstdCompressCtx context = COMPRESSORS.acquire();
        try {
          context.setLevel(level);
          frame.position(
              context.compressByteArray(frame.array(), 0, frame.limit(), plain, 0, length));
        } finally {
          COMPRESSORS.release(context);
        }
      }
    };
  }

  @Override
  public InputStream decompressing(ByteBuffer packed) throws IOException {
    InputStream small = BlockInputStream.ofOneBlock(plain -> decompress(packed, plain));
    return small != null
        ? small
        : new ZstdInputStreamNoFinalizer(
            new ByteBufferInputStream(packed), RecyclingBufferPool.INSTANCE);
  }

  /** Takes one valid frame of one block. For all else it gives -1, and the stream decides. */
  private static int decompress(ByteBuffer packed, byte[] plain) {
    ByteBuffer frame = packed.slice().order(ByteOrder.LITTLE_ENDIAN);
    int maxBytes = frame.limit() > CodecPool.BUFFER_BYTES ? -1 : maxBytesOfOnlyBlock(frame);
    if (maxBytes < 0) {
      return -1;
    }
    ByteBuffer input = CodecPool.BUFFERS.acquire().clear().put(frame);
    ZstdDecompressCtx context = DECOMPRESSORS.acquire();
    try {
      return context.decompressByteArray(plain, 0, maxBytes, input.array(), 0, frame.limit());
    } catch (ZstdException e) {
      return -1;
    } finally {
      DECOMPRESSORS.release(context);
      CodecPool.BUFFERS.release(input);
    }
  }

  /**
   * What a frame's only block may decompress to (RFC 8878, 3.1.1); -1 for other frames. An empty
   * last block may follow, as from Kafka's producer.
   */
  private static int maxBytesOfOnlyBlock(ByteBuffer frame) {
    if (frame.limit() < MAX_HEADERS_BYTES || frame.getInt(0) != MAGIC) {
      return -1;
    }
    int flags = frame.get(4) & 0xff;
    boolean hasWindow = (flags & SINGLE_SEGMENT_FLAG) == 0;
    int windowLog = hasWindow ? 10 + ((frame.get(5) & 0xff) >> 3) : MAX_WINDOW_LOG;
    int contentSizeId = flags >> 6;
    int headerBytes = contentSizeId == 0 ? 6 : (hasWindow ? 6 : 5) + (1 << contentSizeId);
    int block = frame.getInt(headerBytes - 1) >>> 8;
    boolean isLast = (block & 1) != 0;
    int end = headerBytes + (isLast ? 1 : 2) * BLOCK_HEADER_BYTES + (block >> 3);
    boolean isOnly =
        ((block >> 1) & 3) != RUN_LENGTH_BLOCK
            && frame.limit() - end == ((flags & CHECKSUM_FLAG) == 0 ? 0 : Integer.BYTES);
    return isOnly && (flags & DICTIONARY_MASK) == 0 && windowLog <= MAX_WINDOW_LOG
        ? Math.min(1 << windowLog, CodecPool.BUFFER_BYTES)
        : -1;
  }
}
