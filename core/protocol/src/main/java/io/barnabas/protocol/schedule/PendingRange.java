package io.barnabas.protocol.schedule;

import io.barnabas.protocol.primitive.Varint;
import java.nio.ByteBuffer;
import java.util.stream.LongStream;

/**
 * One part of a <em>summary</em>, in which a leader lists the pending offsets below {@code
 * summaryEnd}. All other records in the range are finished for good. The parts of a summary adjoin,
 * and the first starts at 0. Stored as unsigned varints, in the order of the components.
 *
 * @param runs alternating counts of finished and pending offsets, beginning at {@code start}
 */
public record PendingRange(long start, long end, long summaryEnd, ByteBuffer runs) {
  private static final int MAX_VARINT_BYTES = 10;

  /**
   * Lists ascending offsets from {@code start} on. The range ends before {@code end} if they take
   * more than about {@code maxBytes}.
   */
  public static PendingRange of(
      long start, long end, long summaryEnd, long[] offsets, int maxBytes) {
    ByteBuffer runs = ByteBuffer.allocate(maxBytes + 2 * MAX_VARINT_BYTES);
    long position = start;
    int next = 0;
    while (next < offsets.length && runs.position() <= maxBytes) {
      long first = offsets[next];
      Varint.writeUnsignedLong(runs, first - position);
      position = first;
      while (next < offsets.length && offsets[next] == position) {
        next++;
        position++;
      }
      Varint.writeUnsignedLong(runs, position - first);
    }
    return new PendingRange(start, next < offsets.length ? position : end, summaryEnd, runs.flip());
  }

  /** Copies the bytes. */
  public static PendingRange read(ByteBuffer header) {
    ByteBuffer in = ByteBuffer.allocate(header.remaining()).put(header.duplicate()).flip();
    return new PendingRange(
        Varint.readUnsignedLong(in),
        Varint.readUnsignedLong(in),
        Varint.readUnsignedLong(in),
        in.slice());
  }

  public ByteBuffer toBytes() {
    ByteBuffer out = ByteBuffer.allocate(3 * MAX_VARINT_BYTES + runs.remaining());
    Varint.writeUnsignedLong(out, start);
    Varint.writeUnsignedLong(out, end);
    Varint.writeUnsignedLong(out, summaryEnd);
    return out.put(runs.duplicate()).flip();
  }

  public boolean isLast() {
    return end == summaryEnd;
  }

  /** The pending offsets, ascending. */
  public long[] offsets() {
    LongStream.Builder offsets = LongStream.builder();
    long position = start;
    for (ByteBuffer in = runs.duplicate(); in.hasRemaining(); ) {
      position += Varint.readUnsignedLong(in);
      for (long left = Varint.readUnsignedLong(in); left > 0 && position < end; left--) {
        offsets.add(position++);
      }
    }
    return offsets.build().toArray();
  }
}
