package io.barnabas.metadata.placement;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/**
 * Decides whether a cluster can do without one of its nodes for a while.
 *
 * @param voters the nodes of which a majority must work
 * @param votersInTouch those of them that do
 */
public record Redundancy(Set<Integer> voters, Set<Integer> votersInTouch, List<Copies> partitions) {
  private static final int NAMED_TOPICS = 10;

  /** Tells where a partition is. */
  public record Copies(String topic, int partition, List<Integer> replicas, List<Integer> inSync) {
    /** Nothing is gained by waiting for a partition with one replica. */
    boolean isShort() {
      return replicas.size() > 1 && !inSync.containsAll(replicas);
    }
  }

  /** What is to be waited for before any node is stopped. */
  public Optional<String> lack() {
    return voters.stream()
        .filter(voter -> !votersInTouch.contains(voter))
        .sorted()
        .findFirst()
        .map(voter -> "node " + voter + " has a vote and is out of touch")
        .or(this::lackOfReplicas);
  }

  private Optional<String> lackOfReplicas() {
    List<Copies> behind = partitions.stream().filter(Copies::isShort).toList();
    return behind.stream()
        .findFirst()
        .map(
            first ->
                "%d of %d partitions are not in sync; %s-%d has %s of %s"
                    .formatted(
                        behind.size(),
                        partitions.size(),
                        first.topic(),
                        first.partition(),
                        first.inSync(),
                        first.replicas()));
  }

  /** Whether the majority goes when this node does. */
  public boolean needsVoteOf(int node) {
    long others = votersInTouch.stream().filter(voter -> voter != node).count();
    return voters.contains(node) && 2 * others <= voters.size();
  }

  /**
   * What would fail if a node stopped now; empty if nothing would.
   *
   * @param allowsOutage whether to pass over what would also fail with all nodes in sync
   */
  public Optional<String> objectionTo(
      int node, ToIntFunction<String> minInsyncReplicas, boolean allowsOutage) {
    if (needsVoteOf(node) && !(allowsOutage && votersInTouch.containsAll(voters))) {
      return Optional.of(
          "the quorum would lose its majority: of the voters %s, only %s are in touch"
              .formatted(new TreeSet<>(voters), new TreeSet<>(votersInTouch)));
    }
    List<Copies> counted =
        allowsOutage ? partitions.stream().filter(Copies::isShort).toList() : partitions;
    List<String> topics =
        new Redundancy(voters, votersInTouch, counted).topicsThatNeed(node, minInsyncReplicas);
    return topics.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "these topics have no in-sync replica to spare: "
                + String.join(", ", topics.subList(0, Math.min(NAMED_TOPICS, topics.size())))
                + (topics.size() > NAMED_TOPICS
                    ? ", and " + (topics.size() - NAMED_TOPICS) + " more"
                    : "")
                + (counted.stream().anyMatch(it -> it.replicas().equals(List.of(node)))
                    ? ". Where there is only one, add replicas with barnabas cluster replicate"
                    : ""));
  }

  /**
   * The topics that can't be written with acks=all while a node is away.
   *
   * @param minInsyncReplicas of a topic
   */
  public List<String> topicsThatNeed(int node, ToIntFunction<String> minInsyncReplicas) {
    return partitions.stream()
        .filter(it -> it.inSync().contains(node))
        .filter(it -> it.inSync().size() <= minInsyncReplicas.applyAsInt(it.topic()))
        .map(Copies::topic)
        .distinct()
        .sorted()
        .toList();
  }
}
