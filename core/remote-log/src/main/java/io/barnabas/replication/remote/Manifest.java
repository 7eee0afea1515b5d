package io.barnabas.replication.remote;

import io.barnabas.log.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The index of a remote segment. In its object, the producer snapshot of the segment's end follows.
 *
 * @param aborted all that have records here, wherever their markers are
 */
public record Manifest(List<Block> blocks, List<AbortedTransaction> aborted) {
  /**
   * Whole batches that are read and verified together.
   *
   * @param objectOffset names the object
   * @param crc CRC-32C; it also covers offsets and epochs, which a batch's own does not
   */
  public record Block(
      long objectOffset,
      int position,
      int sizeBytes,
      long endOffset,
      long maxTimestampMs,
      int crc) {}

  /** Its entry in a catalog. */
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

  /** Its whole object. */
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
