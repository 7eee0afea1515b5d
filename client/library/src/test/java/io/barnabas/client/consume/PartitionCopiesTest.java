package io.barnabas.client.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PartitionCopiesTest {
  private long comparisons;

  private final class Counted {
    private final TopicPartition partition;

    Counted(TopicPartition partition) {
      this.partition = partition;
    }

    @Override
    public boolean equals(Object other) {
      comparisons++;
      return other instanceof Counted that && partition.equals(that.partition);
    }

    @Override
    public int hashCode() {
      return partition.hashCode();
    }
  }

  @Test
  void partitionsOfTopicsWithSimilarNamesAreCopiedWithFewComparisons() {
    Map<Counted, Integer> offsets = new HashMap<>();
    for (int i = 0; i < 5_000; i++) {
      offsets.put(new Counted(new TopicPartition("topic-" + i / 50, i % 50)), i);
    }
    comparisons = 0;

    assertThat(PartitionCopies.of(offsets).size()).isEqualTo(5_000);
    assertThat(PartitionCopies.of(offsets.keySet()).size()).isEqualTo(5_000);

    assertThat(comparisons).isLessThan(20_000);
  }
}
