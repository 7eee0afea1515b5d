package io.barnabas.metadata.placement;

import io.barnabas.metadata.placement.ReplicaSpread.Place;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Tracks replica placement during planning, and checks moves against the hard goals. */
final class Placement {
  private static final Comparator<Part> BY_SHARE =
      Comparator.<Part>comparingDouble(it -> it.share).thenComparingInt(it -> it.order);

  private final Layout layout;
  private final RackGoal rackGoal;
  private final Map<Integer, Host> hosts = new LinkedHashMap<>();
  private final Map<String, List<Part>> topics = new LinkedHashMap<>();
  private final Set<Part> changed = new LinkedHashSet<>();
  private final Set<Integer> working = new HashSet<>();
  private int copies;

  /** A partition and its planned replicas. */
  static final class Part {
    final PartitionLoad load;

    /**
     * One replica's fraction of the total load, plus a small constant so that empty partitions are
     * balanced by count.
     */
    final double share;

    List<Integer> replicas;
    private final int order;
    private final List<String> reasons = new ArrayList<>(0);
    private boolean isMovable;
    private boolean isCopied;

    private Part(PartitionLoad load, double share, int order) {
      this.load = load;
      this.share = share;
      this.order = order;
      this.replicas = load.replicas();
    }

    String topic() {
      return load.topic();
    }

    boolean isMovable() {
      return isMovable;
    }

    boolean isCopied() {
      return isCopied;
    }
  }

  /** A broker's replicas of one topic. */
  static final class Holding {
    private static final Holding NONE = new Holding();

    final NavigableSet<Part> parts = new TreeSet<>(BY_SHARE);
    double share;
    int leads;
  }

  /** A broker that is in service and not draining. */
  static final class Host {
    final int id;
    final String rack;
    final NavigableSet<Part> parts = new TreeSet<>(BY_SHARE);
    double share;
    int leads;
    private final Map<String, Holding> byTopic = new HashMap<>();
    private long roomBytes;

    /** Caches the last lookup, because hosts are repeatedly sorted by the same topic. */
    private String lastTopic = "";

    private Holding last = Holding.NONE;

    private Host(Place place, long roomBytes) {
      this.id = place.broker();
      this.rack = Objects.requireNonNullElse(place.rack(), "");
      this.roomBytes = roomBytes;
    }

    Holding of(String topic) {
      if (!topic.equals(lastTopic)) {
        last = byTopic.getOrDefault(topic, Holding.NONE);
        lastTopic = topic;
      }
      return last;
    }

    int count(String topic) {
      return of(topic).parts.size();
    }

    boolean hasRoomFor(long bytes) {
      return bytes <= roomBytes;
    }

    private void add(Part part) {
      Holding holding = byTopic.computeIfAbsent(part.topic(), _ -> new Holding());
      lastTopic = part.topic();
      last = holding;
      parts.add(part);
      share += part.share;
      holding.parts.add(part);
      holding.share += part.share;
    }

    private void remove(Part part) {
      Holding holding = of(part.topic());
      parts.remove(part);
      share -= part.share;
      holding.parts.remove(part);
      holding.share -= part.share;
    }
  }

  Placement(Layout layout) {
    this.layout = layout;
    this.rackGoal = new RackGoal(layout.brokers(), layout.leaving());
    for (Place place :
        layout.brokers().stream().sorted(Comparator.comparingInt(Place::broker)).toList()) {
      int id = place.broker();
      if (!layout.down().contains(id) && working.add(id) && !layout.leaving().contains(id)) {
        hosts.put(id, new Host(place, layout.roomBytes().getOrDefault(id, Long.MAX_VALUE)));
      }
    }
    double bytes = Math.max(1, total(PartitionLoad::bytes));
    double rate = Math.max(1, total(PartitionLoad::bytesPerSecond));
    double least = 0.1 / total(_ -> 1);
    int order = 0;
    for (PartitionLoad it : layout.partitions()) {
      Part part = new Part(it, it.bytes() / bytes + it.bytesPerSecond() / rate + least, order++);
      // A reassignment needs a live replica to copy from, and completes only when all remaining
      // replicas are in sync.
      part.isMovable =
          it.replicas().stream().anyMatch(working::contains)
              && it.replicas().stream().allMatch(id -> working.contains(id) || isLeaving(id));
      topics.computeIfAbsent(it.topic(), _ -> new ArrayList<>()).add(part);
      hostsOf(part).forEach(host -> host.add(part));
      countLead(part, 1);
    }
  }

  private double total(ToLongFunction<PartitionLoad> cost) {
    return layout.partitions().stream()
        .mapToDouble(it -> (double) cost.applyAsLong(it) * it.replicas().size())
        .sum();
  }

  Collection<Host> hosts() {
    return hosts.values();
  }

  @Nullable Host host(int id) {
    return hosts.get(id);
  }

  List<Host> hostsOf(Part part) {
    List<Host> found = new ArrayList<>(part.replicas.size());
    for (Integer id : part.replicas) {
      Host host = hosts.get(id);
      if (host != null) {
        found.add(host);
      }
    }
    return found;
  }

  Collection<List<Part>> topics() {
    return topics.values();
  }

  boolean isLeaving(int broker) {
    return layout.leaving().contains(broker);
  }

  /** Returns the number of partitions that were given a new replica. */
  int copies() {
    return copies;
  }

  /**
   * Returns the eligible partition whose share is closest to {@code wanted} and below {@code
   * limit}.
   */
  static @Nullable Part nearest(
      NavigableSet<Part> parts, double wanted, double limit, Predicate<Part> isPossible) {
    if (parts.isEmpty()) {
      return null;
    }
    Part split = new Part(parts.first().load, Math.min(wanted, limit), -1);
    Part end = new Part(split.load, limit, -1);
    Part above = first(parts.subSet(split, end), isPossible);
    Part below = first(parts.headSet(split, false).descendingSet(), isPossible);
    return below == null || (above != null && above.share - wanted < wanted - below.share)
        ? above
        : below;
  }

  private static @Nullable Part first(Iterable<Part> parts, Predicate<Part> isPossible) {
    for (Part part : parts) {
      if (isPossible.test(part)) {
        return part;
      }
    }
    return null;
  }

  int lackingRacks(Part part) {
    return rackGoal.lacking(part.replicas);
  }

  int lackingRacks(Part part, int from, int to) {
    return rackGoal.applies() ? rackGoal.lacking(replaced(part, from, to)) : 0;
  }

  boolean allows(Part part, int from, Host to) {
    if (!part.isMovable || part.replicas.contains(to.id) || !to.hasRoomFor(part.load.bytes())) {
      return false;
    }
    int lacking = lackingRacks(part, from, to.id);
    return lacking == 0 || lacking <= lackingRacks(part);
  }

  private static List<Integer> replaced(Part part, int from, int to) {
    List<Integer> replicas = new ArrayList<>(part.replicas);
    replicas.set(replicas.indexOf(from), to);
    return replicas;
  }

  /**
   * Does not credit the source broker with the space, which is freed only when the reassignment
   * completes.
   */
  void move(Part part, int from, Host to, String reason) {
    countLead(part, -1);
    Host giver = hosts.get(from);
    if (giver != null) {
      giver.remove(part);
    }
    to.add(part);
    to.roomBytes -= part.load.bytes();
    copies += part.isCopied ? 0 : 1;
    part.isCopied = true;
    part.reasons.add(reason);
    boolean hasLed = part.replicas.getFirst() == from;
    part.replicas = replaced(part, from, to.id);
    if (hasLed) {
      putFirst(part, leastLeading(part));
    }
    countLead(part, 1);
    changed.add(part);
  }

  /**
   * Returns the replica's broker that leads the fewest partitions of this topic. Ties go to the
   * lowest total leader count.
   */
  Host leastLeading(Part part) {
    List<Host> candidates = hostsOf(part);
    Host least = candidates.getFirst();
    for (Host it : candidates) {
      int more = it.of(part.topic()).leads - least.of(part.topic()).leads;
      if (more < 0 || (more == 0 && it.leads < least.leads)) {
        least = it;
      }
    }
    return least;
  }

  void lead(Part part, Host leader) {
    String reason = "broker " + part.replicas.getFirst() + " leads more than others";
    countLead(part, -1);
    putFirst(part, leader);
    countLead(part, 1);
    if (changed.add(part)) {
      part.reasons.add(reason);
    }
  }

  private static void putFirst(Part part, Host leader) {
    List<Integer> ordered = new ArrayList<>(List.of(leader.id));
    part.replicas.stream().filter(id -> id != leader.id).forEach(ordered::add);
    part.replicas = ordered;
  }

  private void countLead(Part part, int change) {
    Host leader = hosts.get(part.replicas.getFirst());
    if (leader != null) {
      leader.leads += change;
      leader.of(part.topic()).leads += change;
    }
  }

  /**
   * Omits moves that keep a replica on a draining broker that is down, because they would never
   * complete.
   */
  List<Move> moves() {
    return changed.stream()
        .filter(it -> !it.replicas.equals(it.load.replicas()) && working.containsAll(it.replicas))
        .map(it -> new Move(it.load, List.copyOf(it.replicas), String.join("; ", it.reasons)))
        .toList();
  }
}
