package io.barnabas.replication;

import java.util.List;
import java.util.stream.Stream;

/**
 * Says who has a partition and who leads it, going by the cluster's metadata.
 *
 * @param leader a broker's id, {@link #NO_LEADER} where there is none
 * @param leaderEpoch goes up with each election
 * @param partitionEpoch goes up with each change of anything here
 * @param replicas the brokers that have the partition
 * @param isr those of them that are in sync
 */
public record Assignment(
    int leader,
    int leaderEpoch,
    int partitionEpoch,
    List<Integer> replicas,
    List<Integer> isr,
    Eligibility eligibility) {
  public static final int NO_LEADER = -1;

  public Assignment(
      int leader, int leaderEpoch, int partitionEpoch, List<Integer> replicas, List<Integer> isr) {
    this(leader, leaderEpoch, partitionEpoch, replicas, isr, Eligibility.IN_SYNC_ONLY);
  }

  /** The partition of a broker that has it alone. */
  public static Assignment alone(int broker, int leaderEpoch) {
    List<Integer> only = List.of(broker);
    return new Assignment(broker, leaderEpoch, 0, only, only);
  }

  /** Whether a replica other than this one has all committed records. */
  public boolean hasCompleteReplicaBesides(int self) {
    return Stream.concat(isr.stream(), eligibility.eligible().stream())
        .anyMatch(id -> id != self && !eligibility.lost().contains(id));
  }
}
