package io.barnabas.metadata.election;

import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.ReplicaSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Says which brokers a partition is to be on, and on which it is meanwhile (KIP-455). New replicas
 * come first; those that are to go stay until all that are wanted are in sync.
 *
 * @param replicas all of them, the preferred leader first
 * @param adding those that were not there before
 * @param removing those that are to go
 */
public record ReplicaPlan(List<Integer> replicas, List<Integer> adding, List<Integer> removing) {
  /** What a partition is on its way to; nothing changes where it is on none. */
  public static ReplicaPlan of(PartitionImage partition) {
    ReplicaSet now = partition.replicaSet();
    return new ReplicaPlan(now.replicas(), now.adding(), now.removing());
  }

  /**
   * The way to other brokers, also from the middle of a way. It can still be reverted to where the
   * first one began; brokers that are not wanted any more go at its end.
   */
  public ReplicaPlan towards(List<Integer> wanted) {
    List<Integer> origin = without(replicas, adding);
    List<Integer> unwanted = without(replicas, wanted).stream().sorted().toList();
    List<Integer> all = Stream.concat(wanted.stream(), unwanted.stream()).toList();
    return new ReplicaPlan(all, without(all, origin).stream().sorted().toList(), unwanted);
  }

  /** Replicas that are being added do not count. */
  int replicationFactor() {
    return replicas.size() - adding.size();
  }

  public boolean isUnderWay() {
    return !adding.isEmpty() || !removing.isEmpty();
  }

  /** The way back. */
  public ReplicaPlan reverted() {
    return new ReplicaPlan(without(replicas, adding), List.of(), List.of());
  }

  /** Where it leads to. */
  public List<Integer> goal() {
    return without(replicas, removing);
  }

  /** The end of the way, if all that are wanted are in sync; else this one. */
  ReplicaPlan progressed(List<Integer> inSync) {
    return isReached(inSync) ? new ReplicaPlan(goal(), List.of(), List.of()) : this;
  }

  /** Whether a reassignment is under way, and all replicas that it keeps are in sync. */
  public boolean isReached(List<Integer> inSync) {
    return isUnderWay() && !goal().isEmpty() && inSync.containsAll(goal());
  }

  static List<Integer> without(List<Integer> some, List<Integer> others) {
    return some.stream().filter(id -> !others.contains(id)).toList();
  }
}
