package io.barnabas.client.admin;

import java.util.List;

/**
 * Tells of a partition that is on its way to other brokers.
 *
 * <pre>{@code
 * Map<TopicPartition, PartitionMove> moving = new ReassignmentAdmin(cluster).ongoing();
 * }</pre>
 *
 * @param replicas all that it is on now, those that are to come and to go among them
 */
public record PartitionMove(List<Integer> replicas, List<Integer> adding, List<Integer> removing) {}
