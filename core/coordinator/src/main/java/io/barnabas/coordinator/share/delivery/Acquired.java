package io.barnabas.coordinator.share.delivery;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * The records that a member acquired from one partition.
 *
 * @param batches whole record batches, which may include records that were not acquired
 */
public record Acquired(ByteBuffer batches, List<Range> ranges) {
  /** An inclusive range of offsets. */
  public record Range(long firstOffset, long lastOffset, int deliveryCount) {
    long count() {
      return lastOffset - firstOffset + 1;
    }
  }

  static Acquired nothing() {
    return new Acquired(ByteBuffer.allocate(0), List.of());
  }

  public long count() {
    return ranges.stream().mapToLong(Range::count).sum();
  }
}
