package io.barnabas.metadata.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.placement.ReplicaSpread.Place;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BalanceTest {
  private static final long GB = 1L << 30;

  private static List<Place> brokers(int count, int racks) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(id -> new Place(id, racks == 0 ? null : "rack-" + id % racks))
        .toList();
  }

  private static PartitionLoad on(PartitionLoad load, List<Integer> replicas) {
    return new PartitionLoad(
        load.topic(), load.partition(), replicas, load.bytes(), load.bytesPerSecond());
  }

  private static List<PartitionLoad> after(List<PartitionLoad> before, List<Move> moves) {
    Map<String, PartitionLoad> all = new HashMap<>();
    before.forEach(it -> all.put(it.toString(), it));
    moves.forEach(it -> all.put(it.partition().toString(), on(it.partition(), it.replicas())));
    return List.copyOf(all.values());
  }

  private static long bytesOn(int broker, List<PartitionLoad> partitions) {
    return partitions.stream()
        .filter(it -> it.replicas().contains(broker))
        .mapToLong(PartitionLoad::bytes)
        .sum();
  }

  private static long ledBy(int broker, List<PartitionLoad> partitions) {
    return partitions.stream().filter(it -> it.replicas().getFirst() == broker).count();
  }

  private static List<PartitionLoad> equalOnes(int count, List<Integer> replicas) {
    return IntStream.range(0, count)
        .mapToObj(i -> new PartitionLoad("t", i, replicas, GB, 1_000))
        .toList();
  }

  @Test
  void aBrokerThatJoinsGetsItsShare() {
    List<PartitionLoad> before = equalOnes(12, List.of(1, 2));
    List<Move> moves = Balance.propose(brokers(3, 0), Set.of(), before, Map.of());
    List<PartitionLoad> after = after(before, moves);
    for (int broker = 1; broker <= 3; broker++) {
      assertThat(bytesOn(broker, after)).isBetween(7 * GB, 9 * GB);
      assertThat(ledBy(broker, after)).isBetween(3L, 5L);
    }
    assertThat(moves).filteredOn(Move::copies).hasSizeBetween(7, 9);
    assertThat(moves.getFirst().reason()).contains("broker 3 has 0 %");
  }

  @Test
  void whatIsBalancedStaysAsItIs() {
    List<PartitionLoad> before = new ArrayList<>();
    List<List<Integer>> replicas = ReplicaSpread.over(brokers(4, 0), 40, 3, 0);
    replicas.forEach(it -> before.add(new PartitionLoad("t", before.size(), it, GB, 1_000)));
    assertThat(Balance.propose(brokers(4, 0), Set.of(), before, Map.of())).isEmpty();
  }

  @Test
  void aBrokerThatLeavesGivesAllAway() {
    List<PartitionLoad> before = equalOnes(9, List.of(1, 2, 3));
    List<Move> moves = Balance.propose(brokers(4, 0), Set.of(2), before, Map.of());
    assertThat(bytesOn(2, after(before, moves))).isZero();
    assertThat(bytesOn(4, after(before, moves))).isEqualTo(9 * GB);
  }

  @Test
  void busyPartitionsArePartedThoughTheDisksAreEven() {
    List<PartitionLoad> before =
        IntStream.range(0, 8)
            .mapToObj(i -> new PartitionLoad("t", i, List.of(1 + i / 4), GB, i < 2 ? 1_000_000 : 0))
            .toList();

    List<PartitionLoad> after =
        after(before, Balance.propose(brokers(2, 0), Set.of(), before, Map.of()));

    assertThat(after)
        .filteredOn(it -> it.bytesPerSecond() > 0)
        .flatExtracting(PartitionLoad::replicas)
        .containsExactlyInAnyOrder(1, 2);
    assertThat(bytesOn(1, after)).isEqualTo(4 * GB);
  }

  @Test
  void aBrokerGetsNoMoreThanItHasRoomFor() {
    List<PartitionLoad> before = equalOnes(12, List.of(1, 2));
    List<Move> moves = Balance.propose(brokers(3, 0), Set.of(), before, Map.of(3, 2 * GB + 1));
    assertThat(bytesOn(3, after(before, moves))).isEqualTo(2 * GB);
  }

  @Test
  void whatABrokerHasThatIsDownMovesOnlyIfThatLeaves() {
    List<PartitionLoad> before = equalOnes(6, List.of(1, 9));
    assertThat(Balance.propose(brokers(3, 0), Set.of(), before, Map.of())).isEmpty();
    assertThat(
            bytesOn(9, after(before, Balance.propose(brokers(3, 0), Set.of(9), before, Map.of()))))
        .isZero();
  }

  @Test
  void aDrainWaitsForTheRacksOtherBroker() {
    List<PartitionLoad> before = equalOnes(6, List.of(1, 4));
    Balance.Plan plan =
        Balance.plan(new Layout(brokers(4, 2), Set.of(2), Set.of(4), before, Map.of()));

    assertThat(plan.moves()).noneMatch(it -> !it.replicas().contains(4));
    assertThat(plan.obstacles())
        .singleElement()
        .asString()
        .startsWith("t-0 and 5 more can't leave broker 4: that would lose a rack");
    // A rack's last broker may go.
    assertThat(after(before, Balance.propose(brokers(4, 2), Set.of(2, 4), before, Map.of())))
        .allMatch(it -> Set.of(1, 3).containsAll(it.replicas()));
  }

  @Test
  void aNewcomerGetsItsShareOfEachTopicsReplicasAndLeaders() {
    List<PartitionLoad> all = new ArrayList<>();
    Map.of("large", GB, "small", 1L << 20, "other", 1L << 20)
        .forEach(
            (topic, bytes) -> {
              List<List<Integer>> replicas = ReplicaSpread.over(brokers(3, 0), 12, 3, 0);
              IntStream.range(0, 12)
                  .forEach(i -> all.add(new PartitionLoad(topic, i, replicas.get(i), bytes, 0)));
            });
    List<PartitionLoad> after =
        stepped(new Layout(brokers(4, 0), Set.of(), Set.of(), all, Map.of()), Set.of(4));

    for (List<PartitionLoad> topic : byTopic(after)) {
      for (int broker = 1; broker <= 4; broker++) {
        assertThat(countOn(broker, topic)).isEqualTo(9);
        assertThat(ledBy(broker, topic)).isEqualTo(3);
      }
    }
  }

  /** Takes steps of two copies until there are none. */
  private static List<PartitionLoad> stepped(Layout first, Set<Integer> newcomers) {
    List<PartitionLoad> now = first.partitions();
    Map<Integer, Long> room = new HashMap<>(first.roomBytes());
    for (int step = 0; step < 1_000; step++) {
      Layout layout = new Layout(first.brokers(), first.down(), first.leaving(), now, room);
      List<Move> moves = Balance.step(layout, newcomers, 2).moves();
      if (moves.isEmpty()) {
        return now;
      }
      assertThat(moves).filteredOn(Move::copies).hasSizeLessThanOrEqualTo(2);
      requireHardGoals(layout, moves);
      now = after(now, moves);
    }
    throw new AssertionError("the steps do not end");
  }

  private static Layout randomLayout(Random random, boolean hasTroubles) {
    List<Place> brokers = brokers(3 + random.nextInt(8), hasTroubles ? random.nextInt(4) : 0);
    List<Integer> ids = new ArrayList<>(brokers.stream().map(Place::broker).toList());
    List<PartitionLoad> partitions = new ArrayList<>();
    for (int topic = random.nextInt(4); topic >= 0; topic--) {
      int replicas = 1 + random.nextInt(3);
      for (int i = random.nextInt(30); i >= 0; i--) {
        Collections.shuffle(ids, random);
        partitions.add(
            new PartitionLoad(
                "t" + topic, i, List.copyOf(ids.subList(0, replicas)), random.nextLong(9 * GB), 0));
      }
    }
    Supplier<Set<Integer>> some =
        () ->
            ids.stream()
                .filter(_ -> hasTroubles && random.nextInt(6) == 0)
                .collect(Collectors.toSet());
    Map<Integer, Long> room = new HashMap<>();
    some.get().forEach(id -> room.put(id, random.nextBoolean() ? -1 : random.nextLong(20 * GB)));
    return new Layout(brokers, some.get(), some.get(), partitions, room);
  }

  private static void requireHardGoals(Layout layout, List<Move> moves) {
    Map<Integer, Long> added = new HashMap<>();
    List<Place> staying =
        layout.brokers().stream().filter(it -> !layout.leaving().contains(it.broker())).toList();
    long allRacks = staying.stream().map(Place::rack).distinct().count();
    for (Move move : moves) {
      PartitionLoad before = move.partition();
      assertThat(move.replicas())
          .doesNotHaveDuplicates()
          .hasSameSizeAs(before.replicas())
          .noneMatch(layout.down()::contains);
      move.replicas().stream()
          .filter(id -> !before.replicas().contains(id))
          .forEach(id -> added.merge(id, before.bytes(), Long::sum));
      ToLongFunction<PartitionLoad> reach =
          it ->
              Math.min(
                  allRacks,
                  racks(staying, it)
                      + it.replicas().stream().filter(layout.leaving()::contains).count());
      assertThat(reach.applyAsLong(on(before, move.replicas())))
          .isGreaterThanOrEqualTo(reach.applyAsLong(before));
    }
    assertThat(added.keySet()).noneMatch(layout.leaving()::contains);
    added.forEach(
        (id, bytes) ->
            assertThat(bytes)
                .isLessThanOrEqualTo(layout.roomBytes().getOrDefault(id, Long.MAX_VALUE)));
  }

  @Test
  void noPlanBreaksAHardGoalOrHidesOneThatIsNotMet() {
    for (int seed = 0; seed < 1_000; seed++) {
      Layout layout = randomLayout(new Random(seed), true);
      Balance.Plan plan = Balance.plan(layout);
      requireHardGoals(layout, plan.moves());
      var _ = stepped(layout, Set.of(1));

      List<Place> staying =
          layout.brokers().stream().filter(it -> !layout.leaving().contains(it.broker())).toList();
      long allRacks = staying.stream().map(Place::rack).distinct().count();
      boolean areMet =
          after(layout.partitions(), plan.moves()).stream()
              .allMatch(
                  it ->
                      Collections.disjoint(it.replicas(), layout.leaving())
                          && racks(staying, it) == Math.min(allRacks, it.replicas().size()));
      assertThat(areMet || !plan.obstacles().isEmpty()).as("seed " + seed).isTrue();
      if (layout.down().isEmpty() && layout.roomBytes().isEmpty() && staying.size() >= 3) {
        assertThat(areMet).as("seed " + seed).isTrue();
      }
    }
  }

  @Test
  void eachTopicIsSpreadEvenlyAndThenStays() {
    for (int seed = 0; seed < 500; seed++) {
      Layout layout = randomLayout(new Random(seed), false);
      List<Place> brokers = layout.brokers();
      List<PartitionLoad> after = after(layout.partitions(), Balance.plan(layout).moves());

      for (List<PartitionLoad> topic : byTopic(after)) {
        var counts =
            brokers.stream().mapToLong(it -> countOn(it.broker(), topic)).summaryStatistics();
        var leads = brokers.stream().mapToLong(it -> ledBy(it.broker(), topic)).summaryStatistics();
        assertThat(counts.getMax() - counts.getMin()).as("seed " + seed).isLessThanOrEqualTo(1);
        assertThat(leads.getMax() - leads.getMin()).as("seed " + seed).isLessThanOrEqualTo(1);
      }
      assertThat(Balance.propose(brokers, Set.of(), after, Map.of())).as("seed " + seed).isEmpty();
    }
  }

  /** Whatever the sizes are, the fullest broker gets no fuller where topics are spread already. */
  @Test
  void bytesAreEvenedOutWithinTheTopicsSpread() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      List<Place> brokers = brokers(3 + random.nextInt(6), 0);
      List<PartitionLoad> before = new ArrayList<>();
      ReplicaSpread.over(brokers, 20 * brokers.size(), 1 + random.nextInt(3), 0)
          .forEach(
              it ->
                  before.add(
                      new PartitionLoad("t", before.size(), it, random.nextLong(9 * GB), 0)));
      List<PartitionLoad> after =
          after(before, Balance.propose(brokers, Set.of(), before, Map.of()));

      double fair =
          brokers.stream().mapToLong(it -> bytesOn(it.broker(), after)).average().orElseThrow();
      assertThat(spread(brokers, after))
          .as("seed " + seed)
          .isLessThanOrEqualTo(spread(brokers, before))
          .isLessThan((long) (1.12 * fair));
    }
  }

  private static Collection<List<PartitionLoad>> byTopic(List<PartitionLoad> partitions) {
    return partitions.stream().collect(Collectors.groupingBy(PartitionLoad::topic)).values();
  }

  private static long countOn(int broker, List<PartitionLoad> partitions) {
    return partitions.stream().filter(it -> it.replicas().contains(broker)).count();
  }

  private static long spread(List<Place> brokers, List<PartitionLoad> partitions) {
    return brokers.stream().mapToLong(it -> bytesOn(it.broker(), partitions)).max().orElse(0);
  }

  private static long racks(List<Place> brokers, PartitionLoad partition) {
    return brokers.stream()
        .filter(it -> partition.replicas().contains(it.broker()))
        .map(Place::rack)
        .distinct()
        .count();
  }
}
