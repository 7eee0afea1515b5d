package io.barnabas.conformance.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** Large batches that bypass the journal, interleaved with small batches that go through it. */
final class KeptLargeBatches {
  private static final TopicPartition PARTITION = new TopicPartition("large", 0);

  /** Above the default of {@code log.journal.bypass.bytes}. */
  private static final int LARGE_BYTES = 300_000;

  private final KeptCluster cluster;

  KeptLargeBatches(KeptCluster cluster) {
    this.cluster = cluster;
  }

  void write() throws Exception {
    cluster.createTopic(PARTITION.topic());
    cluster.send(PARTITION.topic(), valuesOf(0));
  }

  void writeOnAndCheck(int round) throws Exception {
    cluster.send(PARTITION.topic(), valuesOf(round));
    List<String> expected = new ArrayList<>();
    IntStream.rangeClosed(0, round).forEach(it -> expected.addAll(valuesOf(it)));

    List<String> read = cluster.read(PARTITION, "read_uncommitted", expected.getLast());

    assertThat(read).map(String::length).isEqualTo(expected.stream().map(String::length).toList());
    assertThat(read.equals(expected)).as("the values are those written").isTrue();
  }

  private static List<String> valuesOf(int round) {
    return List.of(
        "first " + round,
        "a".repeat(LARGE_BYTES) + round,
        "between " + round,
        "b".repeat(LARGE_BYTES) + round);
  }
}
