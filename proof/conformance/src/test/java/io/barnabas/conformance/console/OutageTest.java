package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills one of three nodes, then another, then the last. Each time the open page, the metrics, the
 * webhook, the log and the doctor say what is wrong. {@code -Dscreenshots=FOLDER} keeps pictures.
 */
@Tag("long")
@Timeout(600)
class OutageTest {
  @TempDir Path folder;
  private int survivor;
  private int first;
  private int second;

  @Test
  void everythingTellsOfOneDeadNodeAndOfTwo() throws Exception {
    assumeTrue(
        ConsoleTest.isInstalled(), "there is no browser (Debian: apt install chromium-driver)");
    try (WatchedCluster cluster = new WatchedCluster(folder);
        Browser browser = Browser.start()) {
      cluster.start(Optional.empty());
      browser.patience(40_000);
      whileHealthy(cluster, browser);
      withOneDead(cluster, browser);
      withTwoDead(cluster, browser);

      cluster.node(survivor).kill();
      browser.see("Cluster state unknown");
      browser.see("Stale data from");
      picture(browser, "stale");
    }
  }

  /**
   * Picks the active controller as the first node to kill, and opens the console of another node.
   */
  private void whileHealthy(WatchedCluster cluster, Browser browser) throws Exception {
    first =
        cluster
            .await(1, "/api/overview", it -> it.at("/status/controllerId").asInt() > 0)
            .at("/status/controllerId")
            .asInt();
    survivor = first % 3 + 1;
    second = survivor % 3 + 1;
    cluster.createTopic("lonely", 1, first);
    cluster.createTopic("orders", 2, second, survivor, first);
    cluster.createTopic("payments", 2, survivor, second, first);
    browser.open(cluster.console(survivor));
    assertThat(doctor(cluster, 0))
        .contains("The active controller is node " + first, "No partition is offline");
    seeTrafficOfAnotherBroker(cluster);
    browser.see("The cluster is healthy");
    browser.see("Brokers up: 3 · Active controller: node " + first);
    JsonNode brokers = cluster.await(survivor, "/api/brokers", it -> it.has("brokers"));
    assertThat(brokers.findValuesAsText("isController"))
        .isEqualTo(IntStream.rangeClosed(1, 3).mapToObj(id -> "" + (id == first)).toList());
    assertThat(brokers.findValuesAsText("rack")).containsExactly("rack-1", "rack-2", "rack-3");
    cluster.await(
        survivor,
        "/api/topics?sort=replicationFactor",
        it -> it.findValuesAsText("replicationFactor").equals(List.of("1", "3", "3")));
    cluster.forgetPosted(); // Slow starters may have been reported as down.
    pictures(browser, "healthy");
  }

  private void seeTrafficOfAnotherBroker(WatchedCluster cluster) {
    Map<String, Object> config = Map.of("bootstrap.servers", cluster.servers(first));
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      cluster.await(
          survivor,
          "/api/overview",
          overview -> {
            producer.send(new ProducerRecord<>("lonely", "elsewhere"));
            return overview.at("/busiest/0/name").asText().equals("lonely");
          });
    }
  }

  private void withOneDead(WatchedCluster cluster, Browser browser) throws IOException {
    cluster.node(first).kill();
    String down = "Broker " + first + " is down";

    cluster.awaitPosted("[node " + survivor + "] ", down, "Offline partitions: 1.");
    cluster.awaitPosted("[node " + second + "] ", down, "Offline partitions: 1.");
    browser.see("The cluster has faults");
    browser.see(down);
    browser.see("One partition of topic lonely is offline");
    assertThat(doctor(cluster, 1))
        .contains("fault    " + down, "fault    Offline partitions: 1 (lonely-0)")
        .contains("Under-replicated partitions: 2 (")
        .doesNotContain("quorum lost", "under min ISR");
    assertThat(metrics(cluster))
        .containsEntry("kafka_controller_kafkacontroller_fencedbrokercount", 1.0)
        .containsEntry("kafka_controller_kafkacontroller_activebrokercount", 2.0)
        .containsEntry("kafka_controller_kafkacontroller_offlinepartitionscount", 1.0)
        .hasEntrySatisfying(
            "kafka_server_replicamanager_underreplicatedpartitions",
            it -> assertThat(it).isPositive());
    assertThat(cluster.log(survivor))
        .contains(
            "Alert BROKER_GONE", "Broker " + first + " is fenced", down, "Offline partitions: 1.");
    cluster.await(
        survivor, "/api/topics?search=lonely", it -> it.at("/rows/0/uncounted").asInt() == 1);
    JsonNode dead =
        cluster
            .await(survivor, "/api/brokers", it -> it.findValuesAsText("address").contains(""))
            .at("/brokers/" + (first - 1));
    assertThat(dead.path("lastAddress").asText()).isEqualTo(cluster.servers(first));
    // This node's console served no page while the dead broker was alive.
    cluster.await(second, "/api/brokers", it -> isDeadInRack(it.at("/brokers/" + (first - 1))));
    assertThat(cluster.posted()).noneMatch(text -> text.contains("quorum lost"));
    pictures(browser, "one-dead");
  }

  private boolean isDeadInRack(JsonNode broker) {
    return broker.path("address").asText().isEmpty()
        && broker.path("rack").asText().equals("rack-" + first);
  }

  /**
   * Without a quorum the second dead broker cannot be fenced, so the metadata still lists it as a
   * leader.
   */
  private void withTwoDead(WatchedCluster cluster, Browser browser) throws IOException {
    cluster.node(second).kill();
    String down = "Broker " + second + " is down";

    cluster.awaitPosted(
        "[node " + survivor + "] ", "Controller quorum lost", down, "Partitions under min ISR: 1.");
    // Run the doctor only after the alerts: a quorum leader without followers takes 1.5 fetch
    // timeouts to resign.
    assertThat(doctor(cluster, 1))
        .contains("fault    Controller quorum lost", "fault    " + down)
        .contains("fault    Offline partitions: 2 (", "under min ISR: 1 (payments-0)")
        .doesNotContain("advertised.listeners");
    browser.see("Controller quorum lost");
    browser.see("Offline partitions: 2");
    browser.see("Brokers down: 2 · No active controller");
    Eventually.holds(
        () -> metrics(cluster).get("barnabas_quorum_controllerreachable") == 0,
        () -> "the metrics report a reachable controller");
    assertThat(metrics(cluster))
        .containsEntry("kafka_controller_kafkacontroller_activecontrollercount", 0.0)
        .containsEntry("kafka_controller_kafkacontroller_activebrokercount", 1.0)
        .containsEntry("kafka_server_replicamanager_underminisrpartitioncount", 1.0);
    assertThat(cluster.log(survivor))
        .contains(
            "Alert QUORUM_LOST", "Lost the controller quorum", "Controller quorum lost", down);
    pictures(browser, "two-dead");
  }

  private String doctor(WatchedCluster cluster, int exitCode) throws IOException {
    Command doctor = cluster.doctor(survivor);
    assertThat(doctor.exitCode()).as(doctor.toString()).isEqualTo(exitCode);
    return doctor.output();
  }

  /** Returns the surviving node's metrics that have no labels. */
  private Map<String, Double> metrics(WatchedCluster cluster) {
    return cluster
        .get(survivor, "/metrics")
        .lines()
        .filter(line -> line.matches("\\w+ [-\\d.]+"))
        .map(line -> line.split(" ", 2))
        .collect(Collectors.toMap(it -> it[0], it -> Double.valueOf(it[1])));
  }

  private static void pictures(Browser browser, String state) throws IOException {
    if (System.getProperty("screenshots") != null) {
      for (String page : List.of("Alerts", "Brokers", "Topics", "Overview")) {
        browser.click(page);
        browser.await("//main[.//h1][not(.//*[@aria-busy])]//h1");
        picture(browser, state + "-" + page);
      }
    }
  }

  private static void picture(Browser browser, String name) throws IOException {
    String kept = System.getProperty("screenshots");
    if (kept != null) {
      Files.write(
          Files.createDirectories(Path.of(kept)).resolve(name + ".png"), browser.screenshot());
    }
  }
}
