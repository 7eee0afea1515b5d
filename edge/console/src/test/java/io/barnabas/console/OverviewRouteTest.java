package io.barnabas.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.metadata.Node;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.cluster.PartitionState;
import io.barnabas.console.cluster.TopicState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OverviewRouteTest {
  private static OverviewRoute.Misplaced misplaced(List<List<Integer>> replicas) {
    List<Node> brokers =
        IntStream.range(0, 4)
            .mapToObj(id -> new Node(id, new BrokerAddress("h", 1), id < 2 ? "a" : "b"))
            .toList();
    var partitions =
        replicas.stream().map(it -> new PartitionState(0, it.getFirst(), it, it, 0, 0, 0)).toList();
    var topics = new TreeMap<>(Map.of("t", new TopicState("t", false, partitions)));
    return OverviewRoute.misplaced(new ClusterState(null, 0, brokers, topics, Map.of()));
  }

  @Test
  void partitionsInOneRackAreCountedUnlessTheOtherIsDrained() {
    assertThat(misplaced(List.of(List.of(0, 1), List.of(0, 2), List.of(3))))
        .isEqualTo(new OverviewRoute.Misplaced(1, "t"));
    assertThat(misplaced(List.of(List.of(0, 1))).count()).isZero();
  }
}
