package io.barnabas.replication;

import org.jspecify.annotations.Nullable;

/**
 * Names the one who reads from a partition.
 *
 * @param brokerId of a follower, -1 for a consumer
 * @param brokerEpoch under which the follower is registered, -1 where it does not say
 * @param rack where a consumer is, empty where it does not say; null for who can read from leaders
 *     only
 */
public record Reader(int brokerId, long brokerEpoch, @Nullable String rack) {
  /** One of before KIP-392. */
  public static final Reader CONSUMER = new Reader(-1, -1, null);

  /** A replica that fetches what is damaged in its log. Kafka serves this id in any role too. */
  public static final Reader REPAIR = new Reader(-3, -1, null);

  public static Reader follower(int brokerId, long brokerEpoch) {
    return new Reader(brokerId, brokerEpoch, null);
  }

  public static Reader consumerIn(String rack) {
    return new Reader(-1, -1, rack);
  }

  public boolean isRepair() {
    return brokerId == REPAIR.brokerId;
  }

  /** Whether it copies the log as it is stored, and is no consumer. */
  public boolean isReplica() {
    return isFollower() || isRepair();
  }

  public boolean isFollower() {
    return brokerId >= 0;
  }
}
