package io.barnabas.client.handle;

import io.barnabas.client.group.CommittedOffset;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.BitSet;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.slf4j.LoggerFactory;

/**
 * The unfinished messages of a partition below {@code end}, encoded as a committed offset and its
 * metadata.
 *
 * <p>The metadata holds the first offset, the end, and the Rice-coded gaps between open offsets.
 * The upper bound on its size only shrinks as messages finish, so if the metadata fits when a
 * message starts, it fits in every later commit.
 */
record OpenOffsets(NavigableSet<Long> open, long end) {
  /**
   * Chosen so that the Base64 text, with header and prefix, fits the default {@code
   * offset.metadata.max.bytes}.
   */
  static final int MAX_BITS = 24_000;

  private static final String PREFIX = "barnabas-open:1:";
  private static final int HEADER_BYTES = 2 * Long.BYTES + Short.BYTES + 1;

  /**
   * Returns the maximum number of bits needed for {@code count} open offsets within {@code span}.
   */
  static long bits(int count, long span) {
    return bits(count, span, lowBits(count, span));
  }

  private static long bits(int count, long span, int lowBits) {
    return count * (lowBits + 1L) + (span >> lowBits);
  }

  private static int lowBits(int count, long span) {
    int best = 0;
    while (bits(count, span, best + 1) < bits(count, span, best)) {
      best++;
    }
    return best;
  }

  CommittedOffset encode() {
    long first = open.isEmpty() ? end : open.first();
    if (end - first == open.size()) {
      return CommittedOffset.at(first);
    }
    int lowBits = lowBits(open.size(), end - first);
    byte[] gaps = gaps(lowBits).toByteArray();
    ByteBuffer bytes =
        ByteBuffer.allocate(HEADER_BYTES + gaps.length)
            .putLong(first)
            .putLong(end)
            .putShort((short) open.size())
            .put((byte) lowBits)
            .put(gaps);
    return new CommittedOffset(
        first, -1, PREFIX + Base64.getEncoder().encodeToString(bytes.array()));
  }

  /**
   * Encodes each gap as its low bits, followed by its high bits in unary: that many zeros, then a
   * one.
   */
  private BitSet gaps(int lowBits) {
    BitSet code = new BitSet();
    int at = 0;
    long previous = open.first();
    for (long offset : open) {
      long gap = offset - previous;
      for (int bit = 0; bit < lowBits; bit++) {
        code.set(at++, ((gap >> bit) & 1) == 1);
      }
      at += (int) (gap >> lowBits);
      code.set(at++);
      previous = offset;
    }
    return code;
  }

  /**
   * Ignores metadata that another client wrote, or whose offset a tool has since changed. No later
   * message then counts as done.
   */
  static OpenOffsets decode(CommittedOffset committed) {
    try {
      if (committed.metadata().startsWith(PREFIX)) {
        ByteBuffer bytes =
            ByteBuffer.wrap(
                Base64.getDecoder().decode(committed.metadata().substring(PREFIX.length())));
        if (bytes.getLong() == committed.offset()) {
          return read(committed.offset(), bytes);
        }
      }
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      LoggerFactory.getLogger(OpenOffsets.class)
          .warn(
              "Ignoring corrupt metadata of offset {}: messages may be repeated",
              committed.offset());
    }
    return new OpenOffsets(new TreeSet<>(), committed.offset());
  }

  private static OpenOffsets read(long first, ByteBuffer bytes) {
    long end = bytes.getLong();
    int count = bytes.getShort();
    int lowBits = bytes.get();
    BitSet code = BitSet.valueOf(bytes);
    NavigableSet<Long> open = new TreeSet<>();
    long offset = first;
    for (int at = 0; lowBits >= 0 && at + lowBits < code.length(); ) {
      for (int bit = 0; bit < lowBits; bit++) {
        offset += code.get(at++) ? 1L << bit : 0;
      }
      int one = code.nextSetBit(at);
      offset += (long) (one - at) << lowBits;
      at = one + 1;
      open.add(offset);
    }
    if (open.isEmpty() || open.size() != count || open.first() != first || open.last() >= end) {
      throw new IllegalArgumentException("the gaps do not match the header");
    }
    return new OpenOffsets(open, end);
  }
}
