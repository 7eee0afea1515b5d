package io.barnabas.config;

/**
 * A topic's {@code min.insync.replicas}, whose default depends on the replication factor.
 *
 * @param configured 0 if nothing sets it
 */
public record MinInSync(int configured) {
  public boolean isSet() {
    return configured > 0;
  }

  /** The default leaves one replica to spare, so that a restart stops no writes. */
  static int defaultFor(int replicationFactor) {
    return replicationFactor >= BrokerConfig.FULL_REPLICATION_FACTOR ? 2 : 1;
  }

  /** The in-sync replicas that {@code acks=all} needs; never more than the partition has. */
  public int of(int replicationFactor) {
    return isSet() ? Math.clamp(replicationFactor, 1, configured) : defaultFor(replicationFactor);
  }
}
