package io.barnabas.client.admin;

import java.util.List;
import java.util.stream.Stream;

/**
 * Tells of a partition that is on its way to other brokers.
 *
 * <pre>{@code
 * Map<TopicPartition, PartitionMove> moving = new ReassignmentAdmin(cluster).ongoing();
 * }</pre>
 *
 * @param replicas all that it is on now, those that are to come and to go among them
 */
public record PartitionMove(List<Integer> replicas, List<Integer> adding, List<Integer> removing) {
  /** Where it is when the move has ended. */
  public List<Integer> goal() {
    return replicas.stream().filter(id -> !removing.contains(id)).toList();
  }

  /** Where it is when the move is cancelled. */
  public List<Integer> origin() {
    return replicas.stream().filter(id -> !adding.contains(id)).toList();
  }

  /** The move from some brokers to others. */
  public static PartitionMove between(List<Integer> origin, List<Integer> goal) {
    List<Integer> removing = origin.stream().filter(id -> !goal.contains(id)).toList();
    return new PartitionMove(
        Stream.concat(goal.stream(), removing.stream()).toList(),
        goal.stream().filter(id -> !origin.contains(id)).toList(),
        removing);
  }
}
