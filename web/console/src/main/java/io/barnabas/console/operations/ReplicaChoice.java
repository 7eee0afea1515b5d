package io.barnabas.console.operations;

import io.barnabas.console.cluster.PartitionState;
import io.barnabas.metadata.placement.RackGoal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the replicas of one topic. It keeps existing replicas where possible, to minimize
 * copying, and prefers distinct racks to an even spread. Each instance is single-use.
 */
public final class ReplicaChoice {
  private final List<Integer> brokers;
  private final RackGoal racks;
  private final int factor;
  private final List<List<Integer>> chosen = new ArrayList<>();
  private final Map<Integer, Integer> load = new HashMap<>();

  /**
   * @param brokers the brokers that may get new replicas; at least as many as the replication
   *     factor
   */
  public ReplicaChoice(List<Integer> brokers, RackGoal racks, int factor) {
    this.brokers = brokers;
    this.racks = racks;
    this.factor = factor;
  }

  /** Only adds or removes replicas; every leader stays. */
  public List<List<Integer>> resize(List<PartitionState> partitions) {
    choose(partitions, _ -> true);
    return chosen;
  }

  /** Spreads the replicas and the preferred leaders over exactly the given brokers. */
  List<List<Integer>> move(List<PartitionState> partitions) {
    choose(partitions, brokers::contains);
    boolean hasMoved = true;
    while (hasMoved) {
      hasMoved = false;
      for (List<Integer> replicas : chosen) {
        hasMoved |= evenOut(replicas);
      }
    }
    spreadLeaders();
    return chosen;
  }

  private void choose(List<PartitionState> partitions, Predicate<Integer> mayStay) {
    for (PartitionState partition : partitions) {
      chosen.add(new ArrayList<>());
      partition.replicas().stream().filter(mayStay).forEach(it -> add(chosen.getLast(), it));
    }
    for (PartitionState partition : partitions) {
      List<Integer> replicas = chosen.get(partition.partition());
      while (replicas.size() > factor) {
        remove(replicas, mostDispensable(replicas, partition));
      }
      while (replicas.size() < factor) {
        add(replicas, bestAddition(replicas));
      }
    }
  }

  private int mostDispensable(List<Integer> replicas, PartitionState partition) {
    return Collections.min(
        replicas,
        Comparator.comparing((Integer it) -> it == partition.leader())
            .thenComparing(it -> partition.inSync().contains(it))
            .thenComparingInt(it -> racks.lacking(without(replicas, it)))
            .thenComparingInt(it -> -loadOf(it)));
  }

  private int bestAddition(List<Integer> replicas) {
    return brokers.stream()
        .filter(it -> !replicas.contains(it))
        .min(
            Comparator.comparingInt(
                    (Integer it) ->
                        racks.lacking(Stream.concat(replicas.stream(), Stream.of(it)).toList()))
                .thenComparingInt(this::loadOf))
        .orElseThrow();
  }

  /**
   * Moves one replica to a broker that has at least two fewer replicas. Returns false if there is
   * no such broker.
   */
  private boolean evenOut(List<Integer> replicas) {
    for (int from : replicas.stream().sorted(Comparator.comparingInt(it -> -loadOf(it))).toList()) {
      int to = bestAddition(without(replicas, from));
      if (loadOf(from) - loadOf(to) > 1) {
        remove(replicas, from);
        add(replicas, to);
        return true;
      }
    }
    return false;
  }

  private void spreadLeaders() {
    Map<Integer, Integer> leads = new HashMap<>();
    chosen.forEach(it -> leads.merge(it.getFirst(), 1, Integer::sum));
    for (List<Integer> replicas : chosen) {
      leads.merge(replicas.getFirst(), -1, Integer::sum);
      Integer leader =
          Collections.min(replicas, Comparator.comparingInt(it -> leads.getOrDefault(it, 0)));
      Collections.swap(replicas, 0, replicas.indexOf(leader));
      leads.merge(leader, 1, Integer::sum);
    }
  }

  private static List<Integer> without(List<Integer> replicas, int broker) {
    return replicas.stream().filter(it -> it != broker).toList();
  }

  private int loadOf(int broker) {
    return load.getOrDefault(broker, 0);
  }

  private void add(List<Integer> replicas, Integer broker) {
    replicas.add(broker);
    load.merge(broker, 1, Integer::sum);
  }

  private void remove(List<Integer> replicas, Integer broker) {
    replicas.removeIf(broker::equals);
    load.merge(broker, -1, Integer::sum);
  }
}
