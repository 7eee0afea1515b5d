package io.barnabas.metadata.session;

import io.barnabas.metadata.controller.node.Drains;
import io.barnabas.metadata.election.ReplicaPlan;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.placement.Balance;
import io.barnabas.metadata.placement.Layout;
import io.barnabas.metadata.placement.Move;
import io.barnabas.metadata.placement.PartitionLoad;
import io.barnabas.metadata.placement.RackGoal;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import io.barnabas.metadata.session.Balancer.PartitionName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** Decides the balancer's next step from one image, so any controller can take the work over. */
final class BalancerPlan {
  /**
   * The most partition changes per commit, including those that only change the preferred leader.
   */
  private static final int MAX_CHANGES = 1_000;

  /**
   * A partition's minimum weight. Without it, a few records would outweigh all empty partitions.
   */
  private static final long MIN_BYTES = 1 << 20;

  private final ClusterImage image;
  private final Set<Integer> draining;
  private final Set<Integer> receivers;
  private final Set<Integer> known;
  private final Set<Integer> holders = new TreeSet<>();
  private final Map<PartitionName, PartitionImage> partitions = new LinkedHashMap<>();

  sealed interface Step {}

  /** Planning needs the partition sizes to continue. */
  record Measure(Function<Balancer.Disks, Step> then) implements Step {}

  record Reassign(List<Move> moves) implements Step {}

  record Cancel(List<PartitionName> partitions) implements Step {}

  /**
   * Elects the preferred leaders of some partitions, then stores which brokers have received their
   * share.
   */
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
    return drains.brokers().isEmpty()
            && known.containsAll(drains.receivers(image))
            && !new RackGoal(places(image), Set.of()).applies()
        ? new Rest()
        : new BalancerPlan(image, drains, known).next(maxMoves);
  }

  private static List<Place> places(ClusterImage image) {
    return image.brokers().values().stream().map(it -> new Place(it.id(), it.rack())).toList();
  }

  private Step next(int maxMoves) {
    // When the balancer is first enabled, brokers that already hold replicas count as balanced.
    Set<Integer> served = without(known.isEmpty() ? holders : known, draining);
    if (!served.equals(known)) {
      return new Remember(served, List.of());
    }
    Set<Integer> newcomers = without(receivers, known);
    RackGoal racks = new RackGoal(places(image), draining);
    List<PartitionName> undrained = where(it -> !Collections.disjoint(it.replicas(), draining));
    List<PartitionName> misplaced =
        undrained.isEmpty() ? where(it -> racks.lacking(it.replicas()) > 0) : undrained;
    if (misplaced.isEmpty() && newcomers.isEmpty()) {
      return new Rest();
    }
    if (!where(it -> ReplicaPlan.of(it).isUnderWay()).isEmpty()) {
      List<PartitionName> hopeless = where(this::awaitsAbandonedBroker);
      return hopeless.isEmpty() ? new AwaitMoves() : new Cancel(hopeless);
    }
    List<PartitionName> behind = where(it -> !isMovable(it));
    if (undrained.isEmpty() && behind.isEmpty() && !newcomers.isEmpty()) {
      return new Measure(disks -> fill(newcomers, disks, maxMoves));
    }
    return misplaced.isEmpty()
        ? new Blocked(
            "brokers %s get their share when %s is in sync".formatted(newcomers, behind.getFirst()))
        : new Measure(disks -> meetHardGoals(misplaced.getFirst(), disks, maxMoves));
  }

  private Step meetHardGoals(PartitionName misplaced, Balancer.Disks disks, int maxMoves) {
    Balance.Plan plan = Balance.step(layout(disks), Set.of(), maxMoves);
    if (!plan.moves().isEmpty()) {
      return reassign(plan);
    }
    return new Blocked(
        plan.obstacles().isEmpty()
            ? misplaced + " moves when its other replicas are in sync"
            : String.join("; ", plan.obstacles()));
  }

  private Step fill(Set<Integer> newcomers, Balancer.Disks disks, int maxMoves) {
    Balance.Plan plan = Balance.step(layout(disks), newcomers, maxMoves);
    if (!plan.moves().isEmpty()) {
      return reassign(plan);
    }
    Set<Integer> served = new TreeSet<>(known);
    served.addAll(newcomers);
    return new Remember(served, where(it -> it.leader() != it.replicas().getFirst()));
  }

  private static Step reassign(Balance.Plan plan) {
    return new Reassign(plan.moves().stream().limit(MAX_CHANGES).toList());
  }

  private Layout layout(Balancer.Disks disks) {
    Set<Integer> down = new TreeSet<>();
    Map<Integer, Long> roomBytes = new HashMap<>(disks.roomBytes());
    for (BrokerRegistration broker : image.brokers().values()) {
      if (!broker.isInService()) {
        down.add(broker.id());
      } else if (broker.isCordoned()) {
        roomBytes.put(broker.id(), -1L);
      }
    }
    List<PartitionLoad> loads = new ArrayList<>();
    partitions.forEach(
        (name, it) -> {
          if (isMovable(it)) {
            long bytes = Math.max(MIN_BYTES, disks.sizeBytes().getOrDefault(name, 0L));
            loads.add(new PartitionLoad(name.topic(), name.partition(), it.replicas(), bytes, 0));
          }
        });
    return new Layout(places(image), down, draining, loads, roomBytes);
  }

  /** A reassignment completes only when all remaining replicas are in sync. */
  private boolean isMovable(PartitionImage partition) {
    return Drains.hasLiveLeader(image, partition)
        && partition.replicas().stream()
            .allMatch(id -> partition.isr().contains(id) || draining.contains(id));
  }

  /**
   * Whether a reassignment is stuck on a draining broker that is down. False if only the adding
   * replicas are in sync, because cancelling would then lose records.
   */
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
