package io.barnabas.metadata.election;

/** How many replicas must stay in sync if one leaves the ISR before Kafka would remove it. */
public enum Remainder {
  /**
   * The minimum, but at least two, so that one failure does not take the partition offline. For a
   * replica that works, however slowly.
   */
  TWO,
  /** {@code min.insync.replicas}. */
  MINIMUM,
  /** Any replica. For a disk that has hung for so long that it counts as failed. */
  ONE
}
