package io.barnabas.conformance.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.group.Eventually;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.remotelog.catalog.RemoteCheckpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;

/**
 * A tiered partition whose replicas all started from the bucket, since 0.6.0. The bucket has the
 * only copy of the first records, although they are within the local retention. Needs a cluster.
 */
final class KeptSeededReplicas {
  private static final TopicPartition PARTITION = new TopicPartition("seeded", 0);
  private static final List<String> SKIPPED = List.of("skipped 0", "skipped 1", "skipped 2");

  /** A follower copies a log that fits into one fetch. */
  private static final String PADDING = " ".repeat(530_000);

  private final KeptCluster cluster;
  private final Path folder;

  KeptSeededReplicas(KeptCluster cluster, Path folder) {
    this.cluster = cluster;
    this.folder = folder;
  }

  /** Moves the partition from the spare broker to all others, where the balancer leaves it. */
  void write() throws Exception {
    var topic =
        new NewTopic(PARTITION.topic(), Map.of(0, List.of(cluster.spare())))
            .configs(Map.of("retention.ms", "-1", "remote.storage.enable", "true"));
    cluster.ask(admin -> admin.createTopics(List.of(topic)).all());
    cluster.send(PARTITION.topic(), SKIPPED.stream().map(it -> it + PADDING).toList());
    var move = Map.of(PARTITION, Optional.of(new NewPartitionReassignment(nodes())));
    cluster.ask(admin -> admin.alterPartitionReassignments(move).all());
    Eventually.holds(
        () -> cluster.partition(PARTITION.topic()).replicas().size() == nodes().size(),
        () -> cluster.partition(PARTITION.topic()));
    cluster.send(PARTITION.topic(), List.of("round 0"));
    checkFolders();
  }

  /** Checks that each replica lacks the skipped records, and that its checkpoint covers them. */
  void checkFolders() throws IOException {
    for (int node : nodes()) {
      assertThat(segment(node, 0)).doesNotExist();
      assertThat(segment(node, SKIPPED.size())).exists();
      assertThat(RemoteCheckpoint.read(new NioVolume(), replica(node)))
          .hasValueSatisfying(
              it -> assertThat(it.catalog().endOffset()).isGreaterThanOrEqualTo(SKIPPED.size()));
    }
  }

  /** Appends one record, and reads the whole log. Rounds start at 1. */
  void writeOnAndCheck(int round) throws Exception {
    cluster.send(PARTITION.topic(), List.of("round " + round));
    check(round);
  }

  /**
   * Switches tiering off after round 1. A replica that ignores its checkpoint's last field then
   * loses the skipped records, instead of downloading them.
   */
  void endTieringAndCheck() {
    cluster.setConfig(PARTITION.topic(), "remote.log.delete.on.disable", "true");
    cluster.setConfig(PARTITION.topic(), "remote.storage.enable", "false");
    for (int node : nodes()) {
      Path first = segment(node, 0);
      Eventually.holds(() -> Files.exists(first), () -> first + " is not downloaded");
    }
    check(1);
  }

  private void check(int round) {
    List<String> expected = new ArrayList<>(SKIPPED);
    IntStream.rangeClosed(0, round).forEach(it -> expected.add("round " + it));
    assertThat(cluster.read(PARTITION, "read_committed", expected.getLast()))
        .map(String::strip)
        .isEqualTo(expected);
  }

  private List<Integer> nodes() {
    return IntStream.rangeClosed(1, cluster.mode().nodes).boxed().toList();
  }

  private Path segment(int node, long baseOffset) {
    return replica(node).resolve("%020d.log".formatted(baseOffset));
  }

  private Path replica(int node) {
    return folder.resolve("node-" + node, "data", PARTITION.toString());
  }
}
