package io.barnabas.metadata.placement;

import io.barnabas.metadata.placement.Placement.Host;
import io.barnabas.metadata.placement.Placement.Part;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Plans moves by ordered goals. No move breaks a hard one: racks, cordons and disk room. Leaving
 * brokers are emptied and racks repaired first; then each topic's replicas are spread evenly, then
 * bytes and writes, then each topic's leaders. A later goal never undoes an earlier one.
 */
public final class Balance {
  /** Brokers that differ by less than this part of a fair share are left alone. */
  private static final double TOLERANCE = 0.1;

  /** What rules out so many brokers of a rack usually rules out the rest. */
  private static final int TRIES_PER_RACK = 4;

  /** A move for one goal may allow one for another. Two rounds are the rule. */
  private static final int MAX_ROUNDS = 50;

  private static final double ANY = Double.MAX_VALUE;

  private static final Comparator<Host> BY_SHARE = Comparator.comparingDouble(it -> it.share);

  private final Placement placement;
  private final int maxCopies;
  private final SortedMap<String, Integer> obstacleCounts = new TreeMap<>();
  private final Map<String, String> obstacleExamples = new HashMap<>();

  /**
   * What is to be done.
   *
   * @param moves in the order in which they are best made
   * @param obstacles why a leaving broker keeps replicas or a partition stays in too few racks
   */
  public record Plan(List<Move> moves, List<String> obstacles) {}

  private Balance(Layout layout, int maxCopies) {
    this.placement = new Placement(layout);
    this.maxCopies = maxCopies;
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
    return plan(new Layout(brokers, Set.of(), leaving, partitions, roomBytes)).moves();
  }

  public static Plan plan(Layout layout) {
    Balance balance = new Balance(layout, Integer.MAX_VALUE);
    balance.meetHardGoals();
    balance.spread(_ -> true, _ -> true);
    return balance.result();
  }

  /**
   * The next few moves for the hard goals, then from all others to the newcomers. Replicas go one
   * way only, so repeated steps end however the load changes.
   */
  public static Plan step(Layout layout, Set<Integer> newcomers, int maxCopies) {
    Balance balance = new Balance(layout, maxCopies);
    balance.meetHardGoals();
    if (!newcomers.isEmpty()) {
      balance.spread(it -> !newcomers.contains(it.id), it -> newcomers.contains(it.id));
    }
    return balance.result();
  }

  private Plan result() {
    List<String> obstacles = new ArrayList<>();
    obstacleCounts.forEach(
        (why, count) ->
            obstacles.add(
                obstacleExamples.get(why)
                    + (count > 1 ? " and " + (count - 1) + " more " : " ")
                    + why));
    return new Plan(placement.moves(), obstacles);
  }

  private boolean mayCopyMore() {
    return placement.copies() < maxCopies;
  }

  private void meetHardGoals() {
    for (List<Part> topic : placement.topics()) {
      for (Part part : topic) {
        for (int broker : part.replicas) {
          if (placement.isLeaving(broker) && (mayCopyMore() || part.isCopied())) {
            evacuate(part, broker);
          }
        }
      }
    }
    placement.topics().forEach(topic -> topic.forEach(this::repairRacks));
  }

  private void evacuate(Part part, int from) {
    Optional<Host> to = neediest(part, it -> placement.allows(part, from, it));
    if (to.isPresent()) {
      placement.move(part, from, to.get(), "broker " + from + " is to be emptied");
    } else {
      boolean isForRacks =
          neediest(part, it -> !part.replicas.contains(it.id) && it.hasRoomFor(part.load.bytes()))
              .isPresent();
      block(
          part,
          "can't leave broker " + from,
          isForRacks
              ? "that would lose a rack, whose other brokers are down, cordoned or full"
              : "no other broker that is in service and not cordoned has room");
    }
  }

  private void repairRacks(Part part) {
    while (placement.lackingRacks(part) > 0 && (mayCopyMore() || part.isCopied())) {
      if (!addRack(part)) {
        block(part, "can't get into enough racks", "their brokers are down, cordoned or full");
        return;
      }
    }
  }

  private boolean addRack(Part part) {
    int lacking = placement.lackingRacks(part);
    List<Host> givers = new ArrayList<>(placement.hostsOf(part));
    givers.sort(byCount(part.topic()).reversed());
    for (Host from : givers) {
      Optional<Host> to =
          neediest(
              part,
              it ->
                  placement.allows(part, from.id, it)
                      && placement.lackingRacks(part, from.id, it.id) < lacking);
      if (to.isPresent()) {
        placement.move(part, from.id, to.get(), "rack " + from.rack + " has several replicas");
        return true;
      }
    }
    return false;
  }

  private Optional<Host> neediest(Part part, Predicate<Host> isPossible) {
    return placement.hosts().stream().filter(isPossible).min(byCount(part.topic()));
  }

  private static Comparator<Host> byCount(String topic) {
    return Comparator.<Host>comparingInt(it -> it.count(topic)).thenComparing(BY_SHARE);
  }

  private void block(Part part, String what, String why) {
    String obstacle = what + ": " + (part.isMovable() ? why : "a broker with a replica is down");
    obstacleCounts.merge(obstacle, 1, Integer::sum);
    obstacleExamples.putIfAbsent(obstacle, part.load.toString());
  }

  private void spread(Predicate<Host> gives, Predicate<Host> takes) {
    List<Host> givers = placement.hosts().stream().filter(gives).toList();
    List<Host> takers =
        placement.hosts().stream().filter(takes.and(it -> it.hasRoomFor(0))).toList();
    double fair = placement.hosts().stream().mapToDouble(it -> it.share).average().orElse(0);
    boolean hasMoved = true;
    for (int round = 0; round < MAX_ROUNDS && hasMoved && mayCopyMore(); round++) {
      hasMoved = false;
      for (List<Part> topic : placement.topics()) {
        hasMoved |= spreadTopic(topic, gives, takers);
      }
      hasMoved |=
          level(
              givers,
              takers,
              BY_SHARE,
              (from, to) -> from.share - to.share > TOLERANCE * fair,
              (from, to) ->
                  giveLoad(from, to) || (gives.test(to) && takes.test(from) && swapLoad(from, to)));
    }
    if (mayCopyMore()) {
      new LeaderSpread(placement).run();
    }
  }

  private boolean spreadTopic(List<Part> parts, Predicate<Host> gives, List<Host> takers) {
    String topic = parts.getFirst().topic();
    List<Host> givers =
        parts.stream()
            .flatMap(it -> placement.hostsOf(it).stream())
            .filter(gives.and(it -> it.count(topic) > 1))
            .distinct()
            .toList();
    double usual = parts.stream().mapToDouble(it -> it.share).average().orElse(0);
    return level(
        givers,
        takers,
        byCount(topic),
        (from, to) -> from.count(topic) > to.count(topic) + 1,
        (from, to) -> {
          double lacking = usual * (to.count(topic) + 1) - to.of(topic).share;
          double wanted = Math.min(lacking, (from.share - to.share) / 2);
          Part part =
              Placement.nearest(
                  from.of(topic).parts, wanted, ANY, it -> placement.allows(it, from.id, to));
          if (part != null) {
            placement.move(part, from.id, to, "uneven topic; " + loadReason(from, to));
          }
          return part != null;
        });
  }

  /** Has the fullest give to the emptiest while it can; returns whether anything has moved. */
  private boolean level(
      List<Host> givers,
      List<Host> takers,
      Comparator<Host> order,
      BiPredicate<Host, Host> isUneven,
      BiPredicate<Host, Host> give) {
    if (givers.isEmpty()) {
      return false;
    }
    boolean hasMoved = false;
    List<Host> open = new ArrayList<>(givers);
    List<Host> ordered = new ArrayList<>(takers);
    Map<Host, Set<Host>> failures = new HashMap<>();
    while (!open.isEmpty() && mayCopyMore()) {
      Host from = Collections.max(open, order);
      ordered.sort(order);
      if (ordered.isEmpty() || !isUneven.test(from, ordered.getFirst())) {
        break;
      }
      Map<String, Integer> tries = new HashMap<>();
      Set<Host> failed = failures.computeIfAbsent(from, _ -> new HashSet<>());
      Optional<Host> taker =
          ordered.stream()
              .takeWhile(to -> isUneven.test(from, to))
              .filter(to -> tries.merge(to.rack, 1, Integer::sum) <= TRIES_PER_RACK)
              .filter(to -> failed.add(to) && give.test(from, to))
              .findFirst();
      taker.ifPresentOrElse(failed::remove, () -> open.remove(from));
      hasMoved |= taker.isPresent();
    }
    return hasMoved;
  }

  private boolean giveLoad(Host from, Host to) {
    double gap = from.share - to.share;
    Part part =
        Placement.nearest(
            from.parts,
            gap / 2,
            gap * (1 - TOLERANCE),
            it ->
                from.count(it.topic()) > to.count(it.topic()) && placement.allows(it, from.id, to));
    if (part != null) {
      placement.move(part, from.id, to, loadReason(from, to));
    }
    return part != null;
  }

  /** Within a topic, so that its spread stays. Worth two copies only if it gains enough. */
  private boolean swapLoad(Host from, Host to) {
    double gap = from.share - to.share;
    for (Part large : from.parts.descendingSet()) {
      if (large.share < gap * TOLERANCE) {
        break;
      }
      Part small =
          to.count(large.topic()) > 0 && placement.allows(large, from.id, to)
              ? Placement.nearest(
                  to.of(large.topic()).parts,
                  large.share - gap / 2,
                  large.share - gap * TOLERANCE,
                  it -> placement.allows(it, to.id, from))
              : null;
      if (small != null && large.share - small.share < gap * (1 - TOLERANCE)) {
        String reason = loadReason(from, to);
        placement.move(large, from.id, to, reason);
        placement.move(small, to.id, from, "in exchange for " + large.load);
        return true;
      }
    }
    return false;
  }

  private String loadReason(Host from, Host to) {
    double all = placement.hosts().stream().mapToDouble(it -> it.share).sum();
    return "broker %d has %d %% of the load, broker %d has %d %%"
        .formatted(
            from.id, Math.round(100 * from.share / all), to.id, Math.round(100 * to.share / all));
  }
}
