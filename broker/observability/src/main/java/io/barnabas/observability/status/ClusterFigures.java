package io.barnabas.observability.status;

import java.util.List;

/**
 * What this broker knows of its cluster.
 *
 * @param isController whether this broker's controller is the active one
 * @param brokers those that clients are told of
 * @param fenced those that are registered and are not there
 * @param led partitions that this broker leads
 * @param hosted partitions of which this broker has a replica
 * @param offlineHere partitions of this broker whose logs can't be had
 * @param withoutLeader partitions of the cluster that nobody leads
 * @param underReplicated partitions led here that have fewer replicas in sync than replicas
 */
public record ClusterFigures(
    String clusterId,
    boolean isController,
    int brokers,
    List<Integer> fenced,
    int topics,
    int partitions,
    int led,
    int hosted,
    int offlineHere,
    int withoutLeader,
    int underReplicated,
    ReplicaFigures replicas) {
  /** With nothing wrong about this broker's replicas. */
  public ClusterFigures(
      String clusterId,
      boolean isController,
      int brokers,
      List<Integer> fenced,
      int topics,
      int partitions,
      int led,
      int hosted,
      int offlineHere,
      int withoutLeader,
      int underReplicated) {
    this(
        clusterId,
        isController,
        brokers,
        fenced,
        topics,
        partitions,
        led,
        hosted,
        offlineHere,
        withoutLeader,
        underReplicated,
        ReplicaFigures.HEALTHY);
  }
}
