package io.barnabas.conformance.mixed;

import static io.barnabas.conformance.mixed.MixedCluster.BARNABAS;
import static io.barnabas.conformance.mixed.MixedCluster.BOTH;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.release.PreviousRelease;
import io.barnabas.conformance.zookeeper.Ensemble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of 0.6.0 and of this release refuse to share a cluster, and a full stop upgrades them. */
@Tag("long")
@Timeout(900)
class OlderNodeTest {
  private static final String REFUSAL =
      "Node %s runs Barnabas 0\\.6\\.0, .* 0\\.7\\.0 first, or .* full stop";
  private static final List<Integer> NODES = List.of(1, 2, 3);
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private final List<Integer> sent = new ArrayList<>();
  private Make older;

  @BeforeEach
  void build() throws IOException {
    older = PreviousRelease.build("bebd81a3394bd58be874ed8f2bebbab95f5b31cb");
  }

  @Test
  void aRollingUpgradeIsRefusedAndAFullStopKeepsAllRecords() throws Exception {
    try (MixedCluster cluster = new MixedCluster(folder, BOTH, BOTH, BOTH).withFixedVoters()) {
      for (int id : NODES) {
        cluster.begin(id, older);
      }
      refuseAndUpgrade(cluster);
    }
  }

  @Test
  void soItIsWithZooKeeper() throws Exception {
    try (Ensemble ensemble = Ensemble.of(folder, 1);
        MixedCluster cluster = new MixedCluster(folder, "broker", "broker", "broker")) {
      cluster.unset("process.roles").unset("controller.listener.names");
      cluster.set("zookeeper.connect", ensemble.address());
      for (int id : NODES) {
        cluster.start(id, older);
      }
      refuseAndUpgrade(cluster);
    }
  }

  private void refuseAndUpgrade(MixedCluster cluster) throws Exception {
    cluster.createTopic(ORDERS.topic(), 1);
    sendAndReadAll(cluster);

    cluster.stop(1);
    assertStartIsRefused(cluster, 1, "[23]");
    sendAndReadAll(cluster);
    cluster.kill(2);
    assertStartIsRefused(cluster, 2, "[13]");
    sendAndReadAll(cluster);

    // Killed together, all nodes leave unfenced registrations.
    NODES.forEach(
        id -> ProcessHandle.of(cluster.process(id).pid()).orElseThrow().destroyForcibly());
    for (int id : NODES) {
      cluster.kill(id);
    }
    for (int id : NODES) {
      cluster.start(id, BARNABAS);
    }
    sendAndReadAll(cluster);

    cluster.stop(3);
    cluster.start(3, older);
    cluster.process(1).awaitWarning(Pattern.compile(REFUSAL.formatted(3)));
    cluster.await(() -> assertThat(brokersSeenBy(cluster, 1)).containsExactlyInAnyOrder(1, 2));

    // The forgotten node does not keep an upgraded one from restarting.
    cluster.stop(1);
    cluster.start(1, BARNABAS);
    cluster.process(1).awaitReady();
    cluster.await(() -> assertThat(brokersSeenBy(cluster, 1)).containsExactlyInAnyOrder(1, 2));
    cluster.stop(3);
    cluster.start(3, BARNABAS);
    sendAndReadAll(cluster);
  }

  @Test
  void aControllerDoesNotStartAmongOlderBrokersAndAnOlderOneIsNotElected() throws Exception {
    try (MixedCluster cluster =
        new MixedCluster(folder, "controller", "controller", "controller", "broker")
            .withFixedVoters()) {
      cluster.begin(1, older);
      cluster.begin(2, older);
      cluster.begin(4, older);
      cluster.process(4).awaitReady();
      cluster.stop(2);
      cluster.begin(3, BARNABAS);
      assertRefused(cluster, 3, "[14]");

      cluster.kill(4);
      cluster.kill(1);
      for (int id = 1; id <= 4; id++) {
        cluster.start(id, BARNABAS);
      }
      cluster.awaitWhole();
      cluster.stop(3);
      cluster.start(3, older);
      cluster.process(1).awaitWarning(Pattern.compile(REFUSAL.formatted(3)));
      cluster.process(2).awaitWarning(Pattern.compile(REFUSAL.formatted(3)));
      int active = cluster.activeController();
      cluster.stop(active);
      cluster.await(() -> assertThat(cluster.activeController()).isEqualTo(3 - active));
    }
  }

  /** The older release then starts on the same data again. */
  private void assertStartIsRefused(MixedCluster cluster, int id, String named) throws IOException {
    cluster.start(id, BARNABAS);
    assertRefused(cluster, id, named);
    cluster.start(id, older);
  }

  private static void assertRefused(MixedCluster cluster, int id, String named) throws IOException {
    assertThat(cluster.process(id).awaitExit()).isEqualTo(1);
    assertThat(cluster.process(id).stderr().getLast()).containsPattern(REFUSAL.formatted(named));
    cluster.kill(id);
  }

  private static List<Integer> brokersSeenBy(MixedCluster cluster, int id) throws Exception {
    try (Admin admin =
        Admin.create(Map.of("bootstrap.servers", cluster.broker(id).bootstrapServers()))) {
      return admin.describeCluster().nodes().get().stream().map(Node::id).toList();
    }
  }

  private void sendAndReadAll(MixedCluster cluster) throws Exception {
    for (int id : NODES) {
      cluster.process(id).awaitReady();
    }
    cluster.await(() -> assertThat(cluster.partitions()).allMatch(it -> it.isr().size() == 3));
    try (var producer = Load.producer(cluster, Map.of());
        var consumer = Load.consumer(cluster, Map.of())) {
      producer.send(new ProducerRecord<>(ORDERS.topic(), sent.size())).get();
      sent.add(sent.size());
      consumer.assign(List.of(ORDERS));
      consumer.seekToBeginning(List.of(ORDERS));
      List<Integer> read = new ArrayList<>();
      cluster.await(
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(it -> read.add(it.value()));
            assertThat(read).isEqualTo(sent);
          });
    }
  }
}
