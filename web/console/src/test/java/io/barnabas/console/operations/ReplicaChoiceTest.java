package io.barnabas.console.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.console.cluster.PartitionState;
import io.barnabas.metadata.placement.RackGoal;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaChoiceTest {
  private static final List<Integer> SIX = List.of(0, 1, 2, 3, 4, 5);
  private static final RackGoal THREE_RACKS =
      new RackGoal(SIX.stream().map(it -> new Place(it, "rack-" + it % 3)).toList(), Set.of());

  /** Twelve partitions on brokers 0 to 2. */
  private static List<PartitionState> topic(int factor) {
    return IntStream.range(0, 12)
        .mapToObj(
            it -> {
              List<Integer> replicas =
                  IntStream.range(it, it + factor).mapToObj(at -> at % 3).toList();
              return new PartitionState(it, replicas.getFirst(), replicas, replicas, 0, 0, 0);
            })
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"1, 3", "3, 2", "3, 1", "2, 6", "2, 2"})
  void anotherFactorKeepsLeadersAndCopiesOnlyWhatItAdds(int from, int to) {
    List<List<Integer>> chosen = new ReplicaChoice(SIX, THREE_RACKS, to).resize(topic(from));
    for (PartitionState before : topic(from)) {
      List<Integer> after = chosen.get(before.partition());
      assertThat(after).hasSize(to).doesNotHaveDuplicates().startsWith(before.leader());
      assertThat(after).filteredOn(before.replicas()::contains).hasSize(Math.min(from, to));
      assertThat(THREE_RACKS.lacking(after)).isZero();
    }
  }

  @Test
  void aReplicaThatIsOutOfSyncIsRemovedFirst() {
    var partition = new PartitionState(0, 2, List.of(0, 1, 2), List.of(0, 2), 0, 0, 0);
    assertThat(new ReplicaChoice(SIX, THREE_RACKS, 2).resize(List.of(partition)))
        .containsExactly(List.of(0, 2));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aMoveSpreadsOverNewBrokersAndRacks(int factor) {
    List<List<Integer>> chosen = new ReplicaChoice(SIX, THREE_RACKS, factor).move(topic(factor));
    assertThat(chosen)
        .allMatch(it -> Set.copyOf(it).size() == factor && THREE_RACKS.lacking(it) == 0);
    for (int broker : SIX) {
      assertThat(chosen).filteredOn(it -> it.contains(broker)).hasSize(2 * factor);
      assertThat(chosen).filteredOn(it -> it.getFirst() == broker).hasSizeBetween(1, 3);
    }
  }
}
