package io.barnabas.metadata.session;

import io.barnabas.metadata.controller.node.Drains;
import io.barnabas.metadata.election.ReplicaPlan;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.placement.Balance;
import io.barnabas.metadata.placement.Move;
import io.barnabas.metadata.placement.PartitionLoad;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import io.barnabas.metadata.session.Balancer.PartitionName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** Decides the balancer's next step from one image, so any controller can take the work over. */
final class BalancerPlan {
  /** Of one commit, with those that only change the preferred leader. */
  private static final int MAX_CHANGES = 1_000;

  /** What a partition weighs at least, or a few records would outweigh all the empty ones. */
  private static final long MIN_BYTES = 1 << 20;

  private final ClusterImage image;
  private final Set<Integer> draining;
  private final Set<Integer> receivers;
  private final Set<Integer> known;
  private final Set<Integer> holders = new TreeSet<>();
  private final Map<PartitionName, PartitionImage> partitions = new LinkedHashMap<>();

  sealed interface Step {}

  /** The partitions' sizes are needed to go on. */
  record Measure(Function<Balancer.Disks, Step> then) implements Step {}

  record Reassign(List<Move> moves) implements Step {}

  record Cancel(List<PartitionName> partitions) implements Step {}

  /** Stores who has had a share, after the preferred leaders of some partitions are elected. */
  record Remember(Set<Integer> known, List<PartitionName> elections) implements Step {}

  record AwaitMoves() implements Step {}

  record Blocked(String reason) implements Step {}

  record Rest() implements Step {}

  private BalancerPlan(ClusterImage image, Drains drains, Set<Integer> known) {
    this.image = image;
    this.draining = drains.brokers();
    this.receivers = new TreeSet<>(drains.receivers(image));
    this.known = known;
    for (TopicImage topic : image.topics().all()) {
      for (int number = 0; number < topic.partitions().size(); number++) {
        PartitionImage partition = topic.partitions().get(number);
        partitions.put(new PartitionName(topic.name(), number), partition);
        holders.addAll(partition.replicas());
      }
    }
  }

  static Step next(ClusterImage image, int maxMoves) {
    Drains drains = Drains.of(image);
    Set<Integer> known = new TreeSet<>(ClusterState.BALANCED.get(image));
    return drains.brokers().isEmpty() && known.containsAll(drains.receivers(image))
        ? new Rest()
        : new BalancerPlan(image, drains, known).next(maxMoves);
  }

  private Step next(int maxMoves) {
    // Turning the balancer on moves nothing between brokers that are in use.
    Set<Integer> served = without(known.isEmpty() ? holders : known, draining);
    if (!served.equals(known)) {
      return new Remember(served, List.of());
    }
    Set<Integer> newcomers = without(receivers, known);
    boolean isDrained = Collections.disjoint(holders, draining);
    if (isDrained && newcomers.isEmpty()) {
      return new Rest();
    }
    if (!where(it -> ReplicaPlan.of(it).isUnderWay()).isEmpty()) {
      List<PartitionName> hopeless = where(this::awaitsAbandonedBroker);
      return hopeless.isEmpty() ? new AwaitMoves() : new Cancel(hopeless);
    }
    if (!isDrained) {
      return new Measure(disks -> drain(disks, maxMoves));
    }
    List<PartitionName> behind = where(it -> !isMovable(it));
    return behind.isEmpty()
        ? new Measure(disks -> fill(newcomers, disks, maxMoves))
        : new Blocked(
            "brokers %s get their share when %s is in sync"
                .formatted(newcomers, behind.getFirst()));
  }

  private Step drain(Balancer.Disks disks, int maxMoves) {
    List<Move> moves = propose(draining, receivers, disks, maxMoves);
    return moves.isEmpty()
        ? new Blocked(
            "%s can't leave brokers %s: its other replicas are not in sync, or no broker can take it"
                .formatted(
                    where(it -> !Collections.disjoint(it.replicas(), draining)).getFirst(),
                    draining))
        : new Reassign(moves);
  }

  private Step fill(Set<Integer> newcomers, Balancer.Disks disks, int maxMoves) {
    List<Move> moves = propose(Set.of(), newcomers, disks, maxMoves);
    if (!moves.isEmpty()) {
      return new Reassign(moves);
    }
    Set<Integer> served = new TreeSet<>(known);
    served.addAll(newcomers);
    return new Remember(served, where(it -> newcomers.contains(it.replicas().getFirst())));
  }

  private List<Move> propose(
      Set<Integer> leaving, Set<Integer> takers, Balancer.Disks disks, int maxMoves) {
    List<Place> places =
        image.brokers().values().stream()
            .filter(BrokerRegistration::isInService)
            .map(it -> new Place(it.id(), it.rack()))
            .toList();
    List<PartitionLoad> loads = new ArrayList<>();
    partitions.forEach(
        (name, it) -> {
          if (isMovable(it)) {
            loads.add(
                new PartitionLoad(
                    name.topic(),
                    name.partition(),
                    it.replicas(),
                    Math.max(MIN_BYTES, disks.sizeBytes().getOrDefault(name, 0L)),
                    0));
          }
        });
    return Balance.step(places, leaving, takers, loads, disks.roomBytes(), maxMoves).stream()
        .limit(MAX_CHANGES)
        .toList();
  }

  /** A reassignment ends only when all replicas that stay are in sync. */
  private boolean isMovable(PartitionImage partition) {
    return Drains.hasLiveLeader(image, partition)
        && partition.replicas().stream()
            .allMatch(id -> partition.isr().contains(id) || draining.contains(id));
  }

  /** Never one whose new replicas alone are in sync: taking that back would lose records. */
  private boolean awaitsAbandonedBroker(PartitionImage partition) {
    ReplicaPlan plan = ReplicaPlan.of(partition);
    return plan.isUnderWay()
        && !plan.adding().containsAll(partition.isr())
        && plan.goal().stream().anyMatch(id -> draining.contains(id) && isDown(id));
  }

  private boolean isDown(int id) {
    BrokerRegistration broker = image.brokers().get(id);
    return broker == null || broker.isFenced();
  }

  private List<PartitionName> where(Predicate<PartitionImage> condition) {
    return partitions.entrySet().stream()
        .filter(it -> condition.test(it.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static Set<Integer> without(Set<Integer> some, Set<Integer> others) {
    Set<Integer> rest = new TreeSet<>(some);
    rest.removeAll(others);
    return rest;
  }
}
