package io.barnabas.record.codec;

import io.barnabas.protocol.primitive.Varint;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.xerial.snappy.Snappy;

/**
 * Decompresses snappy-java's framing: a 16-byte header, then blocks, each led by its packed size as
 * an int. Bytes without that header are one bare snappy block, as some clients send. snappy-java's
 * own stream is not used because it allocates what a block's size claims before it has the block.
 */
@SuppressWarnings("ByteBufferBackingArray") // pooled buffers begin where their arrays do
final class SnappyFramesInputStream extends BlockInputStream {
  private static final long MAGIC = 0x82534e4150505900L;
  private static final int HEADER_BYTES = 16;

  /** A snappy copy element of 3 bytes makes at most 64, so no block grows more than this. */
  private static final int MAX_EXPANSION = 22;

  /**
   * One block on each core may take a quarter of the heap together. Mimir, Tempo and Loki send
   * batches of up to 16 MB, which every heap must take; a small heap has few shards.
   */
  private static final long MAX_HISTORY_BYTES =
      Math.max(
          16 << 20,
          Runtime.getRuntime().maxMemory()
              / 4
              / Math.max(4, Runtime.getRuntime().availableProcessors()));

  private final ByteBuffer packed;
  private final boolean bare;
  private final int maxWholeBytes;
  private @Nullable LargeSnappyBlock large;

  /**
   * @param maxWholeBytes larger blocks are decompressed piece by piece
   */
  SnappyFramesInputStream(ByteBuffer packed, int maxWholeBytes) throws IOException {
    this.packed = packed.slice();
    this.maxWholeBytes = maxWholeBytes;
    this.bare = !skipHeaders(this.packed);
  }

  /** Streams may be concatenated, each with its header. snappy-java ignores the first version. */
  private static boolean skipHeaders(ByteBuffer in) throws IOException {
    int start = in.position();
    while (in.remaining() >= HEADER_BYTES && in.getLong(in.position()) == MAGIC) {
      if (in.position() > 0 && in.getInt(in.position() + Long.BYTES) < 1) {
        throw new IOException("a snappy stream of an unknown version");
      }
      in.position(in.position() + HEADER_BYTES);
    }
    return in.position() > start;
  }

  @Override
  @Nullable ByteBuffer nextBlock() throws IOException {
    if (large != null && large.hasMore()) {
      return large.nextPiece();
    }
    skipHeaders(packed);
    return packed.hasRemaining() ? decompress(nextPackedBlock()) : null;
  }

  private ByteBuffer nextPackedBlock() throws IOException {
    int sizeBytes = packed.remaining();
    if (!bare) {
      sizeBytes = sizeBytes < Integer.BYTES ? -1 : packed.getInt();
    }
    if (sizeBytes <= 0 || sizeBytes > packed.remaining()) {
      throw new IOException("a snappy block of a size that cannot be");
    }
    ByteBuffer block = packed.slice(packed.position(), sizeBytes);
    packed.position(packed.position() + sizeBytes);
    return block;
  }

  private ByteBuffer decompress(ByteBuffer block) throws IOException {
    int plainBytes = readLength(block);
    int sizeBytes = block.limit();
    if (plainBytes < 0 || plainBytes > (long) sizeBytes * MAX_EXPANSION) {
      throw new IOException("a snappy block claims to be larger than it can be");
    }
    if (Math.max(plainBytes, sizeBytes) > maxWholeBytes) {
      large = new LargeSnappyBlock(block, plainBytes, MAX_HISTORY_BYTES);
      return large.nextPiece();
    }
    ByteBuffer plain = room(plainBytes);
    ByteBuffer pooled = CodecPool.BUFFERS.acquire();
    try {
      byte[] input = sizeBytes <= pooled.capacity() ? pooled.array() : new byte[sizeBytes];
      block.get(0, input, 0, sizeBytes);
      return plain.limit(Snappy.uncompress(input, 0, sizeBytes, plain.array(), 0));
    } finally {
      CodecPool.BUFFERS.release(pooled);
    }
  }

  private static int readLength(ByteBuffer block) throws IOException {
    try {
      return Varint.readUnsigned(block);
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new IOException("a snappy block without a length", e);
    }
  }
}
