package io.barnabas.protocol.mirror;

/**
 * An offset range in a partition.
 *
 * @param toOffset exclusive
 */
public record OffsetSpan(String topic, int partition, long fromOffset, long toOffset) {
  public OffsetSpan from(long offset) {
    return new OffsetSpan(topic, partition, offset, toOffset);
  }

  /** Describes a mismatch at the span's first offset, for the operator. */
  public String mismatch() {
    return "partition %s-%d: the record at offset %d differs from the source"
        .formatted(topic, partition, fromOffset);
  }
}
