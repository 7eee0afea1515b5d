package io.barnabas.conformance.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.Job;
import io.barnabas.conformance.archive.ManualPageRunner;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of the page "Set up a three-node cluster by hand". Each machine is a folder and
 * two ports.
 */
@Tag("long")
@Timeout(600)
class ThreeNodesPageTest {
  private final int firstPort = Ports.free(6);

  @TempDir Path folder;

  @Test
  void theClusterFormsAndOutlivesItsFirstNode() throws IOException {
    try (ManualPageRunner first = machine(1);
        ManualPageRunner second = machine(2);
        ManualPageRunner third = machine(3)) {
      first.type("format");
      List<ManualPageRunner> all = List.of(first, second, third);
      all.forEach(it -> it.type("kafka-server-start.sh"));
      all.forEach(ManualPageRunner::awaitReady);
      Eventually.holds(() -> voters(first).matches("(.*\"id\": \\d){3}.*"), () -> voters(first));

      first.type("--create");
      assertThat(first.type("--describe --topic").lines())
          .filteredOn(line -> line.matches(".*Isr: \\d,\\d,\\d.*"))
          .hasSize(6);
      first.type("first order");

      first.type("kafka-server-stop.sh");
      first.awaitStopped();
      first.type("second order");
      assertThat(first.type("--from-beginning")).contains("first order\n", "second order\n");
      assertThat(first.untyped()).isEmpty();
    }
  }

  @Test
  void mistakesAndOutagesAreExplained() throws IOException {
    try (ManualPageRunner first = machine(1);
        ManualPageRunner second = machine(2)) {
      assertThat(
              run(
                  first,
                  0,
                  "kafka-storage.sh format --cluster-id a --config config/server.properties"))
          .contains("WARNING", "--standalone");
      Files.move(folder.resolve("kafka1/data"), folder.resolve("kafka1/old"));
      assertThat(first.type("format")).doesNotContain("WARNING");
      first
          .beginWithPlaces(
              "printf '%s\\n' default.replication.factor=3 min.insync.replicas=2 >> config/server.properties")
          .awaitExit(0);
      first.type("kafka-server-start.sh");
      first.awaitReady();
      assertThat(run(first, 1, "kafka-topics.sh --list --bootstrap-server kafka1:9093"))
          .contains("controller listener");
      assertThat(produce(first, "auto")).contains("default.replication.factor");

      Job misdirected =
          start(
              second,
              "controller.quorum.bootstrap.servers=kafka1:9092 --override initial.broker.registration.timeout.ms=5000");
      assertThat(misdirected.awaitExit(1))
          .contains("that is a broker listener")
          .doesNotContain("super.users");

      Job copied =
          start(
              second,
              "advertised.listeners=PLAINTEXT://kafka2:9092,CONTROLLER://127.0.0.1:%d --override initial.broker.registration.timeout.ms=3000"
                  .formatted(firstPort + 1));
      assertThat(copied.awaitExit(1))
          .contains(
              "own controller address is 127.0.0.1:" + (firstPort + 1), "advertised.listeners");

      start(second, "advertised.listeners=PLAINTEXT://127.0.0.1:" + firstPort)
          .awaitOutput("Broker 1 advertises");
      assertThat(run(first, 1, "barnabas doctor --bootstrap-server kafka1:9092"))
          .contains("and so does broker 2");
      checkOutages(first, second);
    }
  }

  private static void checkOutages(ManualPageRunner first, ManualPageRunner second) {
    String create = "kafka-topics.sh --bootstrap-server kafka1:9092 --create --topic ";
    run(first, 0, create + "both --replica-assignment 1:2");
    run(first, 0, create + "offline --replica-assignment 2");
    second.stopBrokers();

    assertThat(produce(first, "both"))
        .containsPattern("Still trying: .*both-0.*min.insync.replicas");
    assertThat(produce(first, "offline")).contains("Still trying: offline-0 has no leader");
    // The warning must go to stderr, because scripts read the records from stdout.
    try (Job consumer =
        first.beginWithPlaces(
            "bin/kafka-console-consumer.sh --bootstrap-server kafka1:9092 --topic offline --partition 0 >/dev/null")) {
      consumer.awaitOutput("Still trying: offline-0 has no leader");
    }
    run(first, 0, create + "one --replica-assignment 1");
    first
        .beginWithPlaces(
            "echo hello | bin/kafka-console-producer.sh --bootstrap-server kafka1:9092 --topic one")
        .awaitExit(0);
    try (Job consumer =
        first.beginWithPlaces(
            "bin/kafka-console-consumer.sh --bootstrap-server kafka1:9092 --topic one --partition 0 --offset 0")) {
      consumer.awaitOutput("hello");
      run(first, 0, "kafka-server-stop.sh");
      consumer.awaitOutput("Still trying: nothing listens at");
    }
  }

  /** Starts a node that does not become a voter, so the quorum survives its shutdown. */
  private static Job start(ManualPageRunner page, String setting) {
    return page.beginWithPlaces(
        "bin/kafka-server-start.sh config/server.properties --override controller.quorum.auto.join.enable=false --override "
            + setting);
  }

  private static String produce(ManualPageRunner page, String topic) {
    String producer =
        "bin/kafka-console-producer.sh --bootstrap-server kafka1:9092 --command-property delivery.timeout.ms=8000 --command-property request.timeout.ms=2000";
    return page.beginWithPlaces("echo x | " + producer + " --topic " + topic).awaitExit(1);
  }

  private static String run(ManualPageRunner page, int exitCode, String command) {
    return page.beginWithPlaces("bin/" + command).awaitExit(exitCode);
  }

  private static String voters(ManualPageRunner page) {
    return page.type("describe --status")
        .lines()
        .filter(line -> line.startsWith("CurrentVoters"))
        .findAny()
        .orElseThrow();
  }

  private ManualPageRunner machine(int id) throws IOException {
    Path own = Files.createDirectory(folder.resolve("kafka" + id));
    ManualPageRunner page =
        new ManualPageRunner(own, "docs/operations/three-nodes.md", "# ")
            .with("node.id=1", "console.port=-1\nnode.id=" + id)
            .with("//kafka1:", "//kafka" + id + ":")
            .with("//:", "//kafka" + id + ":")
            .with("/var/lib/barnabas", own.resolve("data"));
    for (int node = 0; node < 3; node++) {
      page.with("kafka" + (node + 1) + ":9092", "127.0.0.1:" + (firstPort + 2 * node))
          .with("kafka" + (node + 1) + ":9093", "127.0.0.1:" + (firstPort + 2 * node + 1));
    }
    Files.writeString(page.home().resolve("config/server.properties"), page.block("node.id"));
    return page;
  }
}
