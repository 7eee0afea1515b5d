package io.barnabas.conformance.mixed;

import static io.barnabas.conformance.mixed.MixedCluster.BARNABAS;
import static io.barnabas.conformance.mixed.MixedCluster.BOTH;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.Job;
import io.barnabas.conformance.archive.ManualPageRunner;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.client.Ledger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of the page "Migrate a running KRaft cluster". {@link ReplacementTest} covers
 * the migration under load.
 */
@Tag("long")
@Timeout(900)
class KraftPageTest {
  private static final Make KAFKA = KafkaServer.V4_3.make();

  private MixedCluster cluster;
  private ManualPageRunner page;
  private Ledger ledger;

  @Test
  void aNodeIsTriedAndAllAreReplaced(@TempDir Path folder) throws Exception {
    try (MixedCluster _ =
            cluster = new MixedCluster(folder, BOTH, "broker", BOTH).withVotersInTheLog();
        ManualPageRunner _ = page = new ManualPageRunner(folder, "docs/migration/kraft.md", "# ")) {
      cluster.set("min.insync.replicas", "1").set("console.port", "-1");
      cluster.begin(1, KAFKA, "--standalone");
      cluster.begin(2, KAFKA, "--no-initial-controllers");
      cluster.start(3, BARNABAS);
      cluster.awaitWhole();
      cluster
          .admin()
          .createTopics(List.of(new NewTopic("ledger", Map.of(0, List.of(3, 1)))))
          .all()
          .get();
      ledger = new Ledger(cluster.bootstrapServers());
      ledger.add("mixed");
      page.with("host1:9092", cluster.broker(1).bootstrapServers());

      replaceAndRollBack();
      addAndRemoveAVoter();
      removeTheTrialNode();
      replace(2);
      replace(1);
      ledger.add("all replaced");
      cluster.await(() -> assertThat(page.type("--release-version")).contains("metadata.version"));
      assertThat(page.untyped()).isEmpty();
    }
  }

  private void replaceAndRollBack() throws Exception {
    cluster.awaitWhole();
    assertThat(page.type("import-kafka")).contains("Replace one node at a time");
    assertThat(page.type("--under-replicated-partitions")).isEmpty();
    assertThat(page.type("describe --replication")).contains("Lag", "Leader");
    replace(1);
    cluster.awaitWhole();
    ledger.add("one replaced");
    page.stopBrokers();
    cluster.start(1, KAFKA);
    cluster.awaitWhole();
    ledger.add("rolled back");
  }

  private void replace(int id) throws IOException {
    cluster.stop(id);
    page.with("/opt/kafka/config/server.properties", cluster.configFile(id))
        .type("kafka-server-start.sh");
    page.awaitReady();
  }

  private void addAndRemoveAVoter() throws Exception {
    page.with("config/trial.properties", cluster.configFile(3)).type("add-controller");
    cluster.await(() -> assertThat(voters()).hasSize(2));
    ReplicaState trial =
        voters().stream().filter(it -> it.replicaId() == 3).findAny().orElseThrow();
    page.with("-id 4", "-id 3").with("DIRECTORY_ID", trial.replicaDirectoryId());
    page.type("remove-controller");
    cluster.await(() -> assertThat(voters()).hasSize(1));
  }

  private List<ReplicaState> voters() throws Exception {
    return cluster.admin().describeMetadataQuorum().quorumInfo().get().voters();
  }

  private void removeTheTrialNode() throws IOException {
    try (Job leave = page.with("--broker 4", "--broker 3").begin("cluster leave")) {
      leave.awaitOutput("Waiting until it is stopped");
      cluster.stop(3);
      assertThat(leave.awaitExit(0)).contains("forgotten broker 3");
    }
  }
}
