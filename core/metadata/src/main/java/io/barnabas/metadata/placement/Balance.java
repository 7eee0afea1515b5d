package io.barnabas.metadata.placement;

import io.barnabas.environment.Internal;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Proposes moves until no broker has much more than another, by size and by what is written. Each
 * partition moves once at most, and never into a rack that has it already if it was spread before.
 * Then the lead is shared out, which copies nothing.
 */
public final class Balance {
  /** Brokers that differ by less than this part of a fair share are left alone. */
  private static final double TOLERANCE = 0.1;

  private final Map<Integer, Place> places = new TreeMap<>();
  private final Set<Integer> leaving;
  private final Map<String, PartitionLoad> partitions = new LinkedHashMap<>();
  private final Map<Integer, Double> shares = new TreeMap<>();
  private final Map<Integer, Long> roomBytes = new TreeMap<>();
  private final Set<String> moved = new HashSet<>();
  private final Map<String, Move> moves = new LinkedHashMap<>();
  private final Scope scope;
  private final double totalBytes;
  private final double totalRate;
  private final double totalReplicas;

  /** Which brokers may give, which may take, and how many partitions may be copied. */
  private record Scope(IntPredicate gives, IntPredicate takes, int maxCopies) {}

  private Balance(
      List<Place> brokers,
      Set<Integer> leaving,
      List<PartitionLoad> all,
      Map<Integer, Long> roomBytes,
      Scope scope) {
    this.scope = scope;
    this.roomBytes.putAll(roomBytes);
    brokers.forEach(place -> places.put(place.broker(), place));
    this.leaving = leaving;
    this.totalBytes = sum(all, PartitionLoad::bytes);
    this.totalRate = sum(all, PartitionLoad::bytesPerSecond);
    this.totalReplicas = sum(all, _ -> 1);
    places.keySet().forEach(id -> shares.put(id, 0.0));
    for (PartitionLoad partition : all) {
      partitions.put(partition.toString(), partition);
      partition.replicas().forEach(id -> shares.merge(id, share(partition), Double::sum));
    }
  }

  private interface Cost {
    long of(PartitionLoad partition);
  }

  private static double sum(List<PartitionLoad> all, Cost cost) {
    return all.stream().mapToDouble(it -> (double) cost.of(it) * it.replicas().size()).sum();
  }

  /**
   * The moves, in the order in which they are best made.
   *
   * @param brokers all that work
   * @param leaving those that are to have nothing in the end; they may be down
   * @param roomBytes what more each broker can take, where that is known
   */
  public static List<Move> propose(
      List<Place> brokers,
      Set<Integer> leaving,
      List<PartitionLoad> partitions,
      Map<Integer, Long> roomBytes) {
    Scope all = new Scope(_ -> true, _ -> true, Integer.MAX_VALUE);
    return new Balance(brokers, leaving, partitions, roomBytes, all).plan();
  }

  /**
   * The next few moves to some receivers: off the leaving brokers if there are any, else off all
   * others. Replicas go one way only, so repeated steps end however the load changes.
   */
  @Internal
  public static List<Move> step(
      List<Place> brokers,
      Set<Integer> leaving,
      Set<Integer> receivers,
      List<PartitionLoad> partitions,
      Map<Integer, Long> roomBytes,
      int maxCopies) {
    Scope scope =
        new Scope(
            id -> leaving.isEmpty() && !receivers.contains(id), receivers::contains, maxCopies);
    return new Balance(brokers, leaving, partitions, roomBytes, scope).plan();
  }

  private List<Move> plan() {
    leaving.forEach(this::empty);
    while (mayCopyMore() && moveOne()) {
      // The next one is chosen by what is then where.
    }
    if (mayCopyMore()) {
      shareLeads();
    }
    return new ArrayList<>(moves.values());
  }

  private boolean mayCopyMore() {
    return moved.size() < scope.maxCopies();
  }

  /** What a replica is of all there is; the number of replicas decides between empty ones. */
  private double share(PartitionLoad partition) {
    return (totalBytes == 0 ? 0 : partition.bytes() / totalBytes)
        + (totalRate == 0 ? 0 : partition.bytesPerSecond() / totalRate)
        + 0.1 / totalReplicas;
  }

  private double shareOf(int broker) {
    return shares.getOrDefault(broker, 0.0);
  }

  private List<Integer> staying() {
    return places.keySet().stream()
        .filter(id -> !leaving.contains(id))
        .sorted(Comparator.comparingDouble(this::shareOf))
        .toList();
  }

  private void empty(int broker) {
    for (PartitionLoad partition : List.copyOf(partitions.values())) {
      if (partition.replicas().contains(broker)
          && (mayCopyMore() || moved.contains(partition.toString()))) {
        staying().stream()
            .filter(id -> scope.takes().test(id) && canMove(partition, id))
            .min(Comparator.comparing((Integer id) -> !keepsRacks(partition, broker, id)))
            .ifPresent(
                id -> move(partition, broker, id, "broker %d is to be emptied".formatted(broker)));
      }
    }
  }

  /** Moves the replica that brings the fullest and the emptiest broker closest together. */
  private boolean moveOne() {
    List<Integer> ordered = staying();
    double fair = ordered.stream().mapToDouble(this::shareOf).average().orElse(0);
    for (int from : ordered.reversed()) {
      for (int to : ordered) {
        double gap = shareOf(from) - shareOf(to);
        if (gap <= TOLERANCE * fair) {
          break;
        }
        PartitionLoad best =
            scope.gives().test(from) && scope.takes().test(to) ? best(from, to, gap) : null;
        if (best != null) {
          move(best, from, to, reason(from, to));
          return true;
        }
      }
    }
    return false;
  }

  private @Nullable PartitionLoad best(int from, int to, double gap) {
    return partitions.values().stream()
        .filter(it -> it.replicas().contains(from) && canMove(it, to))
        .filter(it -> !moved.contains(it.toString()) && keepsRacks(it, from, to))
        .filter(it -> share(it) < gap * (1 - TOLERANCE))
        .min(Comparator.comparingDouble(it -> Math.abs(gap - 2 * share(it))))
        .orElse(null);
  }

  /** A move needs a replica to copy from, and ends only when all that stay are in sync. */
  private boolean canMove(PartitionLoad partition, int to) {
    List<Integer> replicas = partition.replicas();
    return !replicas.contains(to)
        && partition.bytes() <= roomBytes.getOrDefault(to, Long.MAX_VALUE)
        && replicas.stream().anyMatch(places::containsKey)
        && replicas.stream().allMatch(id -> places.containsKey(id) || leaving.contains(id));
  }

  private String reason(int from, int to) {
    double all = shares.values().stream().mapToDouble(it -> it).sum();
    return "broker %d has %.0f %% of the load, broker %d has %.0f %%"
        .formatted(from, 100 * shareOf(from) / all, to, 100 * shareOf(to) / all);
  }

  private boolean keepsRacks(PartitionLoad partition, int from, int to) {
    return racks(replaced(partition, from, to)) >= racks(partition.replicas());
  }

  private long racks(List<Integer> brokers) {
    return brokers.stream()
        .map(id -> places.containsKey(id) ? places.get(id).rack() : null)
        .filter(Objects::nonNull)
        .distinct()
        .count();
  }

  private static List<Integer> replaced(PartitionLoad partition, int from, int to) {
    return partition.replicas().stream().map(id -> id == from ? to : id).toList();
  }

  private void move(PartitionLoad partition, int from, int to, String reason) {
    shares.merge(from, -share(partition), Double::sum);
    shares.merge(to, share(partition), Double::sum);
    roomBytes.computeIfPresent(to, (_, room) -> room - partition.bytes());
    moved.add(partition.toString());
    change(partition, replaced(partition, from, to), reason);
  }

  private void change(PartitionLoad partition, List<Integer> replicas, String reason) {
    partitions.put(partition.toString(), partition.on(replicas));
    moves.merge(
        partition.toString(),
        new Move(partition, replicas, reason),
        (before, _) -> new Move(before.partition(), replicas, before.reason() + "; " + reason));
  }

  /** Has a follower lead in place of a broker that leads more than one partition more. */
  private void shareLeads() {
    Map<Integer, Integer> leads = new TreeMap<>();
    staying().forEach(id -> leads.put(id, 0));
    partitions
        .values()
        .forEach(it -> leads.computeIfPresent(it.replicas().getFirst(), (_, count) -> count + 1));
    boolean isChanging = true;
    while (isChanging) {
      isChanging = false;
      for (PartitionLoad partition : List.copyOf(partitions.values())) {
        int leader = partition.replicas().getFirst();
        int other =
            partition.replicas().stream()
                .filter(scope.takes()::test)
                .min(Comparator.comparingInt(id -> leads.getOrDefault(id, Integer.MAX_VALUE)))
                .orElse(leader);
        int gap = leads.getOrDefault(leader, 0) - leads.getOrDefault(other, 0);
        if (gap > 1 && scope.gives().test(leader)) {
          leads.merge(leader, -1, Integer::sum);
          leads.merge(other, 1, Integer::sum);
          change(
              partition,
              led(partition.replicas(), other),
              "broker %d leads %d more than broker %d".formatted(leader, gap, other));
          isChanging = true;
        }
      }
    }
  }

  private static List<Integer> led(List<Integer> replicas, int leader) {
    List<Integer> ordered = new ArrayList<>(List.of(leader));
    replicas.stream().filter(id -> id != leader).forEach(ordered::add);
    return List.copyOf(ordered);
  }
}
