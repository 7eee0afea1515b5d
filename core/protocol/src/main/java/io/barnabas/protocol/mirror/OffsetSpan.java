package io.barnabas.protocol.mirror;

/**
 * Some offsets of a partition.
 *
 * @param toOffset exclusive
 */
public record OffsetSpan(String topic, int partition, long fromOffset, long toOffset) {
  public OffsetSpan from(long offset) {
    return new OffsetSpan(topic, partition, offset, toOffset);
  }

  /** As a line for the operator, if its first record differs. */
  public String mismatch() {
    return "partition %s-%d: the record at offset %d is not the source's"
        .formatted(topic, partition, fromOffset);
  }
}
