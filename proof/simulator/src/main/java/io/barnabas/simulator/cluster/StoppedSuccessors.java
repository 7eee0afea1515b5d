package io.barnabas.simulator.cluster;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the known limit of leadership proofs: a leader without a controller takes a replica
 * that is down for one that never led. Only then may it return a stale offset.
 *
 * @param stateIn finds the partition in an image
 */
record StoppedSuccessors(
    SimulatedCluster cluster, Function<ClusterImage, @Nullable PartitionImage> stateIn) {
  /** How old a leader's finding may be that a follower is down. */
  private static final long PROBE_NS = 2_500_000_000L;

  /** Whether the limit applies to a leader that has this image. */
  boolean mislead(ClusterImage image) {
    PartitionImage known = stateIn.apply(image);
    return known != null && hasSuccessorGoneDown(known) && wereAllFollowersDown(known);
  }

  private boolean hasSuccessorGoneDown(PartitionImage known) {
    return cluster.nodes().stream()
        .anyMatch(
            node ->
                node.imageAtEnd()
                    .map(stateIn)
                    .filter(it -> it.leaderEpoch() > known.leaderEpoch())
                    .filter(it -> ledLast(node.id(), it))
                    .isPresent());
  }

  /** A controlled shutdown of the last in-sync replica leaves no leader. */
  private static boolean ledLast(int broker, PartitionImage state) {
    return state.leader() == broker
        || (state.leader() == PartitionImage.NO_LEADER
            && state.replicaSet().eligibleLeaders().contains(broker));
  }

  private boolean wereAllFollowersDown(PartitionImage known) {
    return known.isr().stream()
        .filter(it -> it != known.leader())
        .allMatch(it -> cluster.broker(it).wasDownWithin(PROBE_NS));
  }
}
