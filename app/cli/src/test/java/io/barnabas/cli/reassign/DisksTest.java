package io.barnabas.cli.reassign;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.TopicPartition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DisksTest {
  private static final TopicPartition A = new TopicPartition("t", 0);
  private static final TopicPartition B = new TopicPartition("t", 1);

  @Test
  void allThatABrokerGetsMustFitAndWhatItHasIsFree() {
    Disks disks = new Disks(Map.of(A, 2_000_000L, B, 2_000_000L), Map.of(1, 0L, 2, 3_000_000L));
    Map<TopicPartition, List<Integer>> current = Map.of(A, List.of(1), B, List.of(1));

    disks.requireRoom(current, Map.of(A, List.of(1, 2)));

    assertThatThrownBy(() -> disks.requireRoom(current, Map.of(A, List.of(2), B, List.of(2))))
        .hasMessageStartingWith("Broker 2 is to get 4.0 MB and has room for 3.0 MB.");
  }
}
