package io.barnabas.conformance.mixed;

import static io.barnabas.conformance.mixed.MixedCluster.BOTH;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code barnabas import-kafka --check} on a running cluster of Apache Kafka. */
@Tag("long")
@Timeout(600)
class MigrationCheckTest {
  private static final Make KAFKA = KafkaServer.V4_3.make();

  @Test
  void aClusterPassesUntilANodeIsDownOrHasAPlugin(@TempDir Path folder) throws Exception {
    try (MixedCluster cluster = new MixedCluster(folder, BOTH, "broker").withFixedVoters()) {
      cluster.set("min.insync.replicas", "1");
      cluster.set(
          "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
      cluster.set("super.users", "User:ANONYMOUS");
      cluster.begin(1, KAFKA);
      cluster.begin(2, KAFKA);
      cluster.awaitWhole();
      NewTopic lonely = new NewTopic("lonely", Map.of(0, List.of(1)));
      NewTopic both = new NewTopic("both", 2, (short) 2).configs(Map.of("preallocate", "true"));
      cluster.admin().createTopics(List.of(lonely, both)).all().get();
      cluster.await(() -> assertThat(cluster.partitions()).hasSize(3));
      cluster.awaitWhole();
      String server = "--bootstrap-server=" + cluster.broker(1).bootstrapServers();

      assertThat(check(0, server))
          .contains("brokers [1, 2], controllers [1]", "2 topics with 3 partitions")
          .contains("super.users", "fewer than three voters", "1 topics, such as lonely")
          .contains("[preallocate], which have no effect", "Replace one node at a time")
          .doesNotContain("older than Kafka", "in Kafka 3.9");
      assertThat(check(0, cluster.configFile(2))).contains("It can be migrated");

      cluster.stop(2);
      assertThat(check(1, server))
          .contains("the nodes [2] are down", "2 partitions are under-replicated");
      assertThat(check(0, cluster.folder(2).resolve("data").toString()))
          .contains("node 2", "Replace one node at a time");

      // Kafka loads this class only for TLS.
      cluster.set(2, "security.providers", "org.example.Provider");
      cluster.start(2, KAFKA);
      cluster.awaitWhole();
      assertThat(check(1, server))
          .contains("brokers [2]: Unsupported value org.example.Provider", "It can't be migrated");
    }
  }

  private static String check(int exitCode, String argument) throws IOException {
    Command check =
        Tools.ofBarnabas(
            "io.barnabas.cli.front.BarnabasCommand", List.of("import-kafka", "--check", argument));
    assertThat(check.exitCode()).as(check.toString()).isEqualTo(exitCode);
    return check.output();
  }
}
