package io.barnabas.broker.partition;

/**
 * The time between two checks that each visit all partitions of a shard: a second, or one for each
 * full 10,000 partitions, so that the checks leave the shard time for requests.
 */
public record CheckPeriod(long ms) {
  private static final long SECOND_MS = 1_000;
  private static final long PARTITIONS_PER_SECOND = 10_000;

  public static CheckPeriod of(long partitionsOfShard) {
    return new CheckPeriod(SECOND_MS * Math.max(1, partitionsOfShard / PARTITIONS_PER_SECOND));
  }

  /**
   * How many checks in a row must find a write stalled for a timeout to have passed, but for a
   * second at most. The first may find one that has only just begun.
   */
  long checksFor(long timeoutMs) {
    return 1 + Math.ceilDiv(timeoutMs - SECOND_MS, ms);
  }
}
