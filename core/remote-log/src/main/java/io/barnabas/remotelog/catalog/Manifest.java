package io.barnabas.remotelog.catalog;

import io.barnabas.log.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The index of a remote segment. Its object also holds the producer snapshot at the segment's end.
 *
 * @param aborted all aborted transactions with records in the segment, wherever their markers are
 */
public record Manifest(List<Block> blocks, List<AbortedTransaction> aborted) {
  /**
   * Whole batches that are read and verified together.
   *
   * @param objectOffset the offset in the key of the block's object
   * @param crc a CRC-32C that, unlike a batch's own checksum, also covers offsets and leader epochs
   */
  public record Block(
      long objectOffset,
      int position,
      int sizeBytes,
      long endOffset,
      long maxTimestampMs,
      int crc) {}

  /** Builds the segment's catalog entry. */
  public Extent segment(Attempt attempt, long baseOffset, long endOffset, long nowMs) {
    long maxTimestampMs = blocks.stream().mapToLong(Block::maxTimestampMs).max().orElse(0);
    return new Extent(
        Extent.Kind.SEGMENT,
        attempt,
        baseOffset,
        endOffset,
        blocks.stream().mapToLong(Block::sizeBytes).sum(),
        maxTimestampMs < 0 ? nowMs : maxTimestampMs,
        encode().remaining());
  }

  /** Encodes the manifest's object: the manifest, followed by the producer snapshot. */
  public ByteBuffer encodeWith(ByteBuffer producers) {
    return Frame.join(encode(), Frame.write(producers.remaining(), out -> out.put(producers)));
  }

  ByteBuffer encode() {
    return Frame.write(
        8 + 36 * blocks.size() + 32 * aborted.size(),
        out -> {
          Frame.putList(
              out,
              blocks,
              it -> {
                out.putLong(it.objectOffset()).putInt(it.position()).putInt(it.sizeBytes());
                out.putLong(it.endOffset()).putLong(it.maxTimestampMs()).putInt(it.crc());
              });
          Frame.putList(
              out,
              aborted,
              it -> {
                out.putLong(it.producerId()).putLong(it.firstOffset());
                out.putLong(it.lastOffset()).putLong(it.lastStableOffset());
              });
        });
  }

  public static Manifest decode(String name, ByteBuffer bytes) {
    ByteBuffer in = Frame.read(name, bytes);
    return new Manifest(
        Frame.getList(
            in,
            () ->
                new Block(
                    in.getLong(),
                    in.getInt(),
                    in.getInt(),
                    in.getLong(),
                    in.getLong(),
                    in.getInt())),
        Frame.getList(
            in,
            () -> new AbortedTransaction(in.getLong(), in.getLong(), in.getLong(), in.getLong())));
  }
}
