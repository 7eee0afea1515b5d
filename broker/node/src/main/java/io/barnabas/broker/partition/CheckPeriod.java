package io.barnabas.broker.partition;

/**
 * The interval between checks of all partitions of a shard: one second per full 10,000 partitions,
 * and at least one second. This leaves the shard time for requests.
 */
public record CheckPeriod(long ms) {
  private static final long SECOND_MS = 1_000;
  private static final long PARTITIONS_PER_SECOND = 10_000;

  public static CheckPeriod of(long partitionsOfShard) {
    return new CheckPeriod(SECOND_MS * Math.max(1, partitionsOfShard / PARTITIONS_PER_SECOND));
  }

  /**
   * Returns how many consecutive checks must find a write stalled before the timeout counts as
   * expired, which may be up to a second early. The first check does not count, because the write
   * may have only just started.
   */
  long checksFor(long timeoutMs) {
    return 1 + Math.ceilDiv(timeoutMs - SECOND_MS, ms);
  }
}
