package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.zookeeper.Ensemble;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Covers the outages that {@link OutageTest} does not: silent failures and ZooKeeper outages. */
@Tag("long")
@Timeout(400)
class OutageKindsTest {
  @TempDir Path folder;

  private static void signal(String signal, long pid) throws IOException {
    assertThat(Command.run("", List.of("kill", signal, "" + pid)).exitCode()).isZero();
  }

  private static int controller(WatchedCluster cluster, int asked) {
    return cluster
        .await(asked, "/api/overview", it -> it.at("/status/controllerId").asInt() > 0)
        .at("/status/controllerId")
        .asInt();
  }

  private static void awaitNoAlert(WatchedCluster cluster, int id, String prefix) {
    cluster.await(
        id,
        prefix + "/api/alerts",
        it -> it.path("isCurrent").asBoolean() && it.get("alerts").isEmpty());
  }

  /** The node's console also monitors its own cluster as if it were an external cluster. */
  @Test
  void anActiveControllerWhoseVotersFreezeAlertsAndSoDoesAnotherConsole() throws Exception {
    try (WatchedCluster cluster = new WatchedCluster(folder)) {
      cluster.start(Optional.empty());
      int leader = controller(cluster, 1);
      List<Integer> others = List.of(leader % 3 + 1, (leader + 1) % 3 + 1);
      cluster.createTopic("orders", 2, leader, others.getFirst(), others.getLast());
      String far = "/api/clusters/far";
      cluster.post(
          leader,
          "/api/clusters",
          Map.of("name", "far", "servers", cluster.servers(leader), "settings", ""));
      cluster.post(
          leader,
          far + "/api/alerts/channels",
          Map.of("kind", "WEBHOOK", "url", cluster.webhookUrl(), "language", "zh"));
      cluster.await(
          leader, far + "/api/overview", it -> it.at("/status/controllerId").asInt() == leader);

      for (int id : others) {
        signal("-STOP", cluster.node(id).pid());
      }
      cluster.awaitPosted("[node " + leader, "Controller quorum lost", "under min ISR: 1.");
      cluster.awaitPosted("far: ", "Controller 仲裁失去多数派", "Broker " + others.getFirst() + " 已宕机");
      JsonNode overview = cluster.await(leader, "/api/overview", it -> it.has("status"));
      assertThat(overview.at("/alerts/0/kind").asText()).isEqualTo("QUORUM_LOST");
      assertThat(overview.at("/status/unknown")).isNotEmpty();
      Command doctor = cluster.doctor(leader);
      assertThat(doctor.exitCode()).isOne();
      assertThat(doctor.output()).contains("Controller quorum lost");

      for (int id : others) {
        signal("-CONT", cluster.node(id).pid());
      }
      cluster.awaitPosted("[node " + leader, "Resolved: the quorum is back");
      awaitNoAlert(cluster, leader, "");
      awaitNoAlert(cluster, leader, far);
    }
  }

  /**
   * A quorum follower keeps reporting its dead leader, and a dedicated controller sends no broker
   * heartbeats that would reveal the outage.
   */
  @Test
  void aDedicatedControllerAlertsWhenTheOtherVotersDie() throws Exception {
    try (WatchedCluster cluster = new WatchedCluster(folder, Set.of(1))) {
      cluster.start(Optional.empty());
      if (controller(cluster, 2) == 1) {
        signal("-STOP", cluster.node(1).pid());
        cluster.await(2, "/api/overview", it -> it.at("/status/controllerId").asInt() > 1);
        signal("-CONT", cluster.node(1).pid());
      }
      int leader =
          cluster
              .await(1, "/api/overview", it -> it.at("/status/controllerId").asInt() > 1)
              .at("/status/controllerId")
              .asInt();
      awaitNoAlert(cluster, 1, "");
      cluster.forgetPosted();

      cluster.node(leader == 2 ? 3 : 2).kill();
      cluster.node(leader).kill();
      cluster.awaitPosted("[node 1", "quorum lost", "Broker 2 is down", "Broker 3 is down");
      assertThat(cluster.get(1, "/api/overview"))
          .contains("\"quorum\":\"LOST\"", "\"brokersDown\":[2,3]");
    }
  }

  @Test
  void everyBrokerAlertsWhenZooKeeperFreezesAndWhenItDies() throws Exception {
    try (Ensemble ensemble = Ensemble.of(folder, 1);
        WatchedCluster cluster = new WatchedCluster(folder)) {
      cluster.start(Optional.of(ensemble.address()));
      int leader = controller(cluster, 1);
      assertThat(List.of(controller(cluster, 2), controller(cluster, 3))).containsOnly(leader);
      assertThat(cluster.doctor(1).output()).contains("ok       A controller is active");

      signal("-STOP", ensemble.pid(1));
      awaitFromAll(cluster, "ZooKeeper quorum lost");
      signal("-CONT", ensemble.pid(1));
      awaitFromAll(cluster, "Resolved: the quorum is back");

      cluster.forgetPosted();
      signal("-KILL", ensemble.pid(1));
      awaitFromAll(cluster, "ZooKeeper quorum lost");
      Command doctor = cluster.doctor(1);
      assertThat(doctor.exitCode()).isOne();
      assertThat(doctor.output()).contains("fault    ZooKeeper quorum lost");
    }
  }

  private static void awaitFromAll(WatchedCluster cluster, String text) {
    for (int id = 1; id <= 3; id++) {
      cluster.awaitPosted("[node " + id, text);
    }
  }

  @Test
  void withZooKeeperAThresholdAlertsAndTheLastBrokerTellsOfTheOthers() throws Exception {
    try (Ensemble ensemble = Ensemble.of(folder, 1);
        WatchedCluster cluster = new WatchedCluster(folder)) {
      cluster.start(Optional.of(ensemble.address()));
      int leader = controller(cluster, 1);
      int survivor = leader % 3 + 1;
      int other = survivor % 3 + 1;
      cluster.createTopic("orders", 2, survivor, leader, other);
      leaveUnread(cluster.servers(survivor), 3);
      assertThat(cluster.post(survivor, "/api/alerts/thresholds", Map.of("group", "mail")))
          .isEqualTo(400);
      cluster.post(survivor, "/api/alerts/thresholds", Map.of("group", "mail", "maxLag", 2));
      cluster.awaitPosted("[node " + survivor, "group mail exceeds 2. Its lag is 3");

      cluster.node(leader).kill();
      cluster.node(other).kill();
      cluster.awaitPosted(
          "[node " + survivor,
          "Broker " + leader + " is down",
          "Broker " + other + " is down",
          "under min ISR");
      assertThat(controller(cluster, survivor)).isEqualTo(survivor);
      assertThat(cluster.doctor(survivor).exitCode()).isOne();
    }
  }

  private static void leaveUnread(String servers, int messages) throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", servers);
    try (Admin admin = Admin.create(config);
        KafkaProducer<String, String> producer =
            new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (int i = 0; i < messages; i++) {
        producer.send(new ProducerRecord<>("orders", "unread")).get();
      }
      admin
          .alterConsumerGroupOffsets(
              "mail", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)))
          .all()
          .get();
    }
  }
}
