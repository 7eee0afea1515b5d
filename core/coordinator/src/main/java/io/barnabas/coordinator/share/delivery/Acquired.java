package io.barnabas.coordinator.share.delivery;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * What a member gets from one partition.
 *
 * @param batches whole ones, which may hold more records than it has acquired
 */
public record Acquired(ByteBuffer batches, List<Range> ranges) {
  /** Both ends belong to it. */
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
