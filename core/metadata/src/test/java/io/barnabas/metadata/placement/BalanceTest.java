package io.barnabas.metadata.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.placement.ReplicaSpread.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BalanceTest {
  private static final long GB = 1L << 30;

  private static List<Place> brokers(int count, int racks) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(id -> new Place(id, racks == 0 ? null : "rack-" + id % racks))
        .toList();
  }

  private static List<PartitionLoad> after(List<PartitionLoad> before, List<Move> moves) {
    Map<String, PartitionLoad> all = new HashMap<>();
    before.forEach(it -> all.put(it.toString(), it));
    moves.forEach(it -> all.put(it.partition().toString(), it.partition().on(it.replicas())));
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

  /** Whatever the cluster looks like, nothing gets worse and no replica is lost. */
  @Test
  void anyClusterIsBalancedWithoutHarm() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      List<Place> brokers = brokers(3 + random.nextInt(6), random.nextInt(4));
      List<PartitionLoad> before = new ArrayList<>();
      for (int i = 0; i < 1 + random.nextInt(40); i++) {
        List<Integer> ids = new ArrayList<>(brokers.stream().map(Place::broker).toList());
        java.util.Collections.shuffle(ids, random);
        before.add(
            new PartitionLoad(
                "t", i, ids.subList(0, 1 + random.nextInt(3)), random.nextLong(9 * GB), 0));
      }
      List<PartitionLoad> after =
          after(before, Balance.propose(brokers, Set.of(), before, Map.of()));
      assertThat(spread(brokers, after))
          .as("seed " + seed)
          .isLessThanOrEqualTo(spread(brokers, before));
      for (PartitionLoad partition : after) {
        int number = partition.partition();
        assertThat(partition.replicas())
            .doesNotHaveDuplicates()
            .hasSameSizeAs(before.get(number).replicas());
        assertThat(racks(brokers, partition))
            .isGreaterThanOrEqualTo(racks(brokers, before.get(number)));
      }
    }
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
