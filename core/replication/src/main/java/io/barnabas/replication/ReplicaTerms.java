package io.barnabas.replication;

import io.barnabas.log.LogConfig;

/**
 * Holds the terms under which a broker has a partition.
 *
 * @param limitsSending whether what it sends as a leader to replicas out of sync is limited
 * @param limitsGetting whether what it gets as a replica out of sync is limited
 * @param isArriving whether the partition is being moved to this broker
 */
public record ReplicaTerms(
    Assignment assignment,
    int minInsyncReplicas,
    LogConfig logConfig,
    boolean limitsSending,
    boolean limitsGetting,
    boolean isArriving) {

  /** The terms of a replica that is neither to lead nor to fetch. */
  public ReplicaTerms withoutLeader() {
    Assignment idle =
        new Assignment(
            Assignment.NO_LEADER,
            assignment.leaderEpoch(),
            assignment.partitionEpoch(),
            assignment.replicas(),
            assignment.isr(),
            assignment.eligibility());
    return new ReplicaTerms(
        idle, minInsyncReplicas, logConfig, limitsSending, limitsGetting, isArriving);
  }
}
