package io.barnabas.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.metadata.Node;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.cluster.PartitionState;
import io.barnabas.console.cluster.TopicState;
import io.barnabas.metadata.placement.RackGoal;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OverviewRouteTest {
  /**
   * Counts misplaced partitions while all brokers are missing from the cluster state, as if they
   * were down.
   */
  private static OverviewRoute.Misplaced misplaced(
      List<List<Integer>> replicas, Integer... draining) {
    List<Place> brokers =
        IntStream.range(0, 4).mapToObj(id -> new Place(id, id < 2 ? "a" : "b")).toList();
    var partitions =
        replicas.stream().map(it -> new PartitionState(0, it.getFirst(), it, it, 0, 0, 0)).toList();
    var topics = new TreeMap<>(Map.of("t", new TopicState("t", false, partitions)));
    return OverviewRoute.misplaced(
        new ClusterState(null, 0, List.of(), topics, Map.of()),
        Optional.of(new RackGoal(brokers, Set.of(draining))));
  }

  @Test
  void partitionsInOneRackAreCountedUnlessTheOtherIsDrained() {
    assertThat(misplaced(List.of(List.of(0, 1), List.of(0, 2), List.of(3))))
        .isEqualTo(new OverviewRoute.Misplaced(1, "t"));
    assertThat(misplaced(List.of(List.of(0, 1))).count()).isOne();
    assertThat(misplaced(List.of(List.of(0, 1)), 2, 3).count()).isZero();
  }

  @Test
  void aGoalThatCouldNotBeReadIsUnknownWhereThereAreRacks() {
    assertThat(OverviewRoute.misplaced(withRack("a"), Optional.empty())).isNull();
    assertThat(OverviewRoute.misplaced(withRack(null), Optional.empty()).count()).isZero();
  }

  private static ClusterState withRack(String rack) {
    Node broker = new Node(1, new BrokerAddress("one", 9092), rack);
    return new ClusterState("id", 1, List.of(broker), new TreeMap<>(), Map.of());
  }
}
