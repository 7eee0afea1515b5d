package io.barnabas.observability.status;

/**
 * A partition that this broker keeps.
 *
 * @param endOffset the log end offset
 * @param replicas how many there are in the cluster
 * @param inSync how many of them are in sync
 */
public record PartitionFigures(
    String topic,
    int partition,
    long startOffset,
    long endOffset,
    long sizeBytes,
    int replicas,
    int inSync,
    ReplicaMetrics replica) {

  /** As in Kafka, only the leader reports this and the two that follow. */
  public boolean isUnderReplicated() {
    return replica.isLeader() && inSync < replicas;
  }

  public boolean isUnderMinIsr() {
    return replica.isLeader() && inSync < replica.minInSync();
  }

  public boolean isAtMinIsr() {
    return replica.isLeader() && inSync == replica.minInSync();
  }
}
