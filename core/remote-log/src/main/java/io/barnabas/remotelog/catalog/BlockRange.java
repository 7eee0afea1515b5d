package io.barnabas.remotelog.catalog;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Adjacent blocks of one object, which are read with one request and cached as one. */
public record BlockRange(List<Manifest.Block> blocks) {
  /** An array of this size plus its header fills whole G1 regions, so G1 does not move it. */
  public static final int MAX_BYTES = (4 << 20) - 64;

  public BlockRange(Manifest.Block block) {
    this(List.of(block));
  }

  /** The first ranges that end above the offset. Range boundaries are the same for every reader. */
  public static List<BlockRange> from(
      Manifest manifest, long offset, long maxBytes, long maxBlocks) {
    List<Manifest.Block> all = manifest.blocks();
    List<BlockRange> ranges = new ArrayList<>();
    for (int start = 0, end = 1, taken = 0; end <= all.size() && taken < maxBlocks; end++) {
      if (end == all.size()
          || all.get(end).objectOffset() != all.get(start).objectOffset()
          || span(all.get(start), all.get(end)) > maxBytes) {
        if (all.get(end - 1).endOffset() > offset) {
          taken += ranges.isEmpty() ? 1 : end - start;
          ranges.add(new BlockRange(all.subList(start, end)));
        }
        start = end;
      }
    }
    return ranges;
  }

  private static int span(Manifest.Block first, Manifest.Block last) {
    return last.position() + last.sizeBytes() - first.position();
  }

  public int sizeBytes() {
    return span(blocks.getFirst(), blocks.getLast());
  }

  /** Whether the bytes match this range's size and checksums. */
  public boolean matches(ByteBuffer bytes) {
    return bytes.remaining() == sizeBytes()
        && blocks.stream()
            .allMatch(
                it ->
                    Frame.crc(bytes.slice(bytes.position() + positionOf(it), it.sizeBytes()))
                        == it.crc());
  }

  public int blocksAbove(long offset) {
    int count = 0;
    for (Manifest.Block block : blocks) {
      count += block.endOffset() > offset ? 1 : 0;
    }
    return count;
  }

  public int positionOf(Manifest.Block block) {
    return block.position() - blocks.getFirst().position();
  }
}
