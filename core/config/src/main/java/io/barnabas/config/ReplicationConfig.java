package io.barnabas.config;

/** What followers and leaders of partitions go by. */
public final class ReplicationConfig {
  private static final String RACK_AWARE =
      "org.apache.kafka.common.replica.RackAwareReplicaSelector";

  private final ConfigValues values;

  ReplicationConfig(ConfigValues values) {
    this.values = values;
  }

  /** How long a follower may lack something before it is out of sync. */
  public long lagTimeMaxMs() {
    return values.longOf("replica.lag.time.max.ms");
  }

  /** Whether a consumer is told of a replica in its rack (KIP-392). */
  public boolean sendsConsumersToNearest() {
    return RACK_AWARE.equals(values.find("replica.selector.class"));
  }

  /** Bytes a second that limited replicas send. */
  public long limitedSendingRate() {
    return values.longOf("leader.replication.throttled.rate");
  }

  /** Bytes a second that limited replicas get. */
  public long limitedGettingRate() {
    return values.longOf("follower.replication.throttled.rate");
  }

  /** Bytes a second by which replicas that are moved here catch up, unless they are limited. */
  public long arrivingRate() {
    return values.longOf("replica.move.max.bytes.per.second");
  }

  public BalancerConfig balancer() {
    return BalancerConfig.of(values);
  }

  /** Bytes a second that are copied from one log directory to another. */
  public long betweenDirectoriesRate() {
    return values.longOf("replica.alter.log.dirs.io.max.bytes.per.second");
  }

  /** Bytes of one partition in an answer to a follower. */
  public int fetchMaxBytes() {
    return values.intOf("replica.fetch.max.bytes");
  }

  public int fetchMinBytes() {
    return values.intOf("replica.fetch.min.bytes");
  }

  /** Bytes of one answer to a follower. */
  public int fetchResponseMaxBytes() {
    return values.intOf("replica.fetch.response.max.bytes");
  }

  /** How long a leader waits for something to answer with. */
  public int fetchWaitMaxMs() {
    return values.intOf("replica.fetch.wait.max.ms");
  }

  /** How long a follower waits for an answer. */
  public int socketTimeoutMs() {
    return values.intOf("replica.socket.timeout.ms");
  }
}
