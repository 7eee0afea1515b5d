package io.barnabas.observability.status;

/**
 * This broker's replica of a partition.
 *
 * @param minInSync the topic's min.insync.replicas, at most the number of replicas
 * @param lastStableOffsetLag from the last stable offset to the high watermark
 * @param retentionBytes negative for no limit
 */
public record ReplicaMetrics(
    boolean isLeader, int minInSync, long lastStableOffsetLag, int segments, long retentionBytes) {}
