package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A three-node cluster under transactional load repairs a corrupt or missing file on one node. */
class DamagedFileTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  enum Damage {
    FLIP,
    TRUNCATE,
    DELETE
  }

  @Test
  void aCorruptSegmentIsFetchedAgain() throws Exception {
    survive(Damage.FLIP, List.of("orders-%d/*.log"));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void noFileIsNeededOnMoreThanTwoNodes(Damage damage) throws Exception {
    survive(
        damage,
        List.of(
            "*.journal",
            "orders-%d/*.log",
            "orders-%d/*.index",
            "orders-%d/*.timeindex",
            "orders-%d/*.txnindex",
            "orders-%d/*.snapshot",
            "orders-%d/leader-epoch-checkpoint",
            "orders-%d/partition.metadata",
            "__consumer_offsets-*[0-9]/*.log",
            "__transaction_state-*[0-9]/*.log",
            "journal-checkpoint",
            "meta.properties",
            "recovery-point-offset-checkpoint",
            "replication-offset-checkpoint",
            "__cluster_metadata-0/*.log",
            "__cluster_metadata-0/quorum-state"));
  }

  private void survive(Damage damage, List<String> files) throws Exception {
    try (ThreeNodes nodes =
        ThreeNodes.start(
            folder,
            Map.of(
                "min.insync.replicas",
                "2",
                "offsets.topic.replication.factor",
                "3",
                "offsets.topic.num.partitions",
                "3",
                "transaction.state.log.replication.factor",
                "3",
                "transaction.state.log.num.partitions",
                "3"))) {
      String servers =
          Stream.of(1, 2, 3)
              .map(id -> "127.0.0.1:" + nodes.broker(id).address().getPort())
              .collect(Collectors.joining(","));
      try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
        NewTopic topic =
            new NewTopic(
                TransactionalLoad.TOPIC,
                Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2)));
        admin.createTopics(List.of(topic.configs(Map.of("segment.ms", "2000")))).all().get();
        try (TransactionalLoad load = new TransactionalLoad(servers)) {
          load.awaitCommits(15);
          for (int round = 0; round < files.size(); round++) {
            int node = 1 + round % 3;
            nodes.process(node).kill();
            damage(largest(nodes.dataFolder(node), files.get(round).formatted(node - 1)), damage);
            nodes.restart(node);
            load.awaitCommits(2);
            nodes.process(node).awaitReady();
            Eventually.holds(() -> isHealed(admin), () -> "replicas out of sync");
            load.assertExactlyOnce();
          }
          Eventually.holds(() -> isHealed(admin), () -> "replicas out of sync");
        }
      }
      Command verify =
          Tools.ofBarnabas(
              "io.barnabas.cli.front.BarnabasCommand",
              List.of("verify", "--bootstrap-server", servers, "--topic", TransactionalLoad.TOPIC));
      assertThat(verify.output()).contains("in 9 logs. Problems left: 0.");
    }
  }

  /**
   * Whether all replicas are in sync and the preferred replicas lead, so that consumers also read
   * from the repaired node.
   */
  private static boolean isHealed(Admin admin) {
    admin
        .electLeaders(ElectionType.PREFERRED, null)
        .partitions()
        .toCompletionStage()
        .toCompletableFuture()
        .join();
    return admin
        .describeTopics(
            List.of(TransactionalLoad.TOPIC, "__consumer_offsets", "__transaction_state"))
        .allTopicNames()
        .toCompletionStage()
        .toCompletableFuture()
        .join()
        .values()
        .stream()
        .flatMap(topic -> topic.partitions().stream())
        .allMatch(it -> it.isr().size() == 3 && it.replicas().getFirst().equals(it.leader()));
  }

  private static Path largest(Path data, String glob) throws IOException {
    PathMatcher matcher = data.getFileSystem().getPathMatcher("glob:" + glob);
    try (Stream<Path> files = Files.walk(data)) {
      return files
          .filter(it -> matcher.matches(data.relativize(it)))
          .max(Comparator.comparingLong(it -> it.toFile().length()))
          .orElseThrow();
    }
  }

  private static void damage(Path file, Damage damage) throws IOException {
    byte[] content = Files.readAllBytes(file);
    System.out.println(damage + " " + file + " of " + content.length + " bytes");
    int at = content.length / 3;
    switch (damage) {
      case FLIP -> {
        content[at] ^= 4;
        Files.write(file, content);
      }
      case TRUNCATE -> Files.write(file, Arrays.copyOf(content, at));
      case DELETE -> Files.delete(file);
    }
  }
}
