package io.barnabas.record.codec;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import net.jpountz.xxhash.XXHash32;
import net.jpountz.xxhash.XXHashFactory;
import org.jspecify.annotations.Nullable;

/**
 * Decompresses one LZ4 frame of independent blocks, the only kind Kafka's clients read. As there, a
 * checksum of the whole content is passed over; the batch has its own. lz4-java's own stream is not
 * used because it allocates several times the block size that the header claims.
 */
final class Lz4FrameInputStream extends BlockInputStream {
  private static final int MAGIC = 0x184d2204;
  private static final int MAGIC_BYTES = 4;
  private static final int MIN_HEADER_BYTES = 7;

  /** Version, block independence, the reserved bit, and dictionaries, which are not supported. */
  private static final int FIXED_FLAGS_MASK = 0xe3;

  private static final int VERSION_1_INDEPENDENT_BLOCKS = 0x60;
  private static final int BLOCK_CHECKSUM_FLAG = 0x10;
  private static final int CONTENT_SIZE_FLAG = 0x08;
  private static final int CONTENT_CHECKSUM_FLAG = 0x04;
  private static final int MIN_BLOCK_SIZE_ID = 4;

  /** A byte of LZ4 lengthens a match by 255 at most. */
  private static final long MAX_EXPANSION = 255;

  // The factories take a lock.
  private static final LZ4SafeDecompressor BLOCKS = LZ4Factory.fastestInstance().safeDecompressor();
  private static final XXHash32 BLOCK_HASH = XXHashFactory.fastestInstance().hash32();

  /** A native call costs more than hashing a header. */
  private static final XXHash32 HEADER_HASH = XXHashFactory.safeInstance().hash32();

  private final ByteBuffer packed;
  private final int flags;
  private final int maxBlockBytes;
  private boolean ended;

  Lz4FrameInputStream(ByteBuffer frame) throws IOException {
    packed = frame.slice().order(ByteOrder.LITTLE_ENDIAN);
    require(packed.remaining() >= MIN_HEADER_BYTES && packed.getInt() == MAGIC, "no header");
    flags = packed.get();
    require(
        (flags & FIXED_FLAGS_MASK) == VERSION_1_INDEPENDENT_BLOCKS,
        "linked blocks, a dictionary or an unknown version");
    int descriptor = packed.get();
    int blockSizeId = descriptor >> 4;
    require(
        blockSizeId >= MIN_BLOCK_SIZE_ID && descriptor == blockSizeId << 4,
        "an unknown block size");
    maxBlockBytes = 1 << (8 + 2 * blockSizeId);
    if ((flags & CONTENT_SIZE_FLAG) != 0) {
      take(Long.BYTES);
    }
    int checksum = HEADER_HASH.hash(packed, MAGIC_BYTES, packed.position() - MAGIC_BYTES, 0) >> 8;
    require(packed.get(take(1)) == (byte) checksum, "a wrong checksum of its header");
  }

  @Override
  @Nullable ByteBuffer nextBlock() throws IOException {
    if (ended) {
      return null;
    }
    int sizeField = takeInt();
    int sizeBytes = sizeField & Integer.MAX_VALUE;
    if (sizeBytes == 0) {
      ended = true;
      take((flags & CONTENT_CHECKSUM_FLAG) == 0 ? 0 : Integer.BYTES);
      return null;
    }
    require(sizeBytes <= maxBlockBytes, "a block larger than it says");
    int start = take(sizeBytes);
    if ((flags & BLOCK_CHECKSUM_FLAG) != 0) {
      require(
          BLOCK_HASH.hash(packed, start, sizeBytes, 0) == takeInt(), "a wrong checksum of a block");
    }
    boolean storedPlain = sizeField < 0;
    return storedPlain ? packed.slice(start, sizeBytes) : decompress(start, sizeBytes);
  }

  private ByteBuffer decompress(int start, int sizeBytes) throws IOException {
    int largest = (int) Math.min(maxBlockBytes, sizeBytes * MAX_EXPANSION);
    ByteBuffer plain = room(largest);
    try {
      return plain.limit(BLOCKS.decompress(packed, start, sizeBytes, plain, 0, largest));
    } catch (LZ4Exception e) {
      throw new IOException("an LZ4 block is malformed", e);
    }
  }

  private int takeInt() throws IOException {
    return packed.getInt(take(Integer.BYTES));
  }

  /** Skips so many bytes, and returns where they begin. */
  private int take(int bytes) throws IOException {
    require(bytes <= packed.remaining(), "fewer bytes than it says");
    int start = packed.position();
    packed.position(start + bytes);
    return start;
  }

  private static void require(boolean condition, String complaint) throws IOException {
    if (!condition) {
      throw new IOException("an LZ4 frame with " + complaint);
    }
  }
}
