package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.zookeeper.Ensemble;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Scales a cluster of real broker processes as an orchestrator would. */
@Tag("long")
@Timeout(400)
class ScalingTest {
  private static final String LATCHED = "/ready/in-sync?latch=true";

  private final int controller = Ports.free();
  private final int probes = Ports.free();

  @TempDir Path folder;

  private BrokerSettings node(int id) {
    return BrokerSettings.in(folder.resolve("node-" + id))
        .with("node.id", "" + id)
        .with("console.port", "-1")
        .with("broker.session.timeout.ms", "60000")
        .with("balancer.enable", "true")
        .with("balancer.interval.ms", "200");
  }

  private BrokerSettings inQuorum(int id, String host) {
    return node(id)
        .with("process.roles", "broker")
        .with("controller.listener.names", "CONTROLLER")
        .with("controller.quorum.bootstrap.servers", host + ":" + controller);
  }

  private BrokerSettings founder() {
    return inQuorum(1, "127.0.0.1")
        .with("process.roles", "broker,controller")
        .with(
            "listeners",
            "PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d"
                .formatted(Ports.free(), controller));
  }

  @Test
  void aNodeIsAliveBeforeNamesResolveAndReadyAfter() throws Exception {
    Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
    BrokerSettings late =
        inQuorum(2, "first.test")
            .with("metrics.port", "" + probes)
            .with("initial.broker.registration.timeout.ms", "300000");
    try (BrokerProcess _ = BrokerProcess.start(founder());
        BrokerProcess second =
            BrokerProcess.launch(
                new BrokerSettings(
                    late.folder(),
                    late.configs(),
                    List.of("-Xmx256m", "-Djdk.net.hosts.file=" + hosts),
                    late.make()))) {
      Eventually.holds(() -> status("/health") == 200, () -> "not alive");
      assertThat(Stream.of("/ready", "/ready/in-sync", LATCHED, "/metrics").map(this::status))
          .containsOnly(503);
      Files.writeString(hosts, "127.0.0.1 localhost first.test\n");
      second.awaitReady();
      Eventually.holds(() -> status("/ready/in-sync") == 200, () -> "not ready");
    }
  }

  @Test
  void aLostControllerLeavesTheLatchedProbeOfAReadyNodeAlone() throws Exception {
    BrokerSettings impatient =
        inQuorum(2, "127.0.0.1")
            .with("metrics.port", "" + probes)
            .with("broker.heartbeat.interval.ms", "200")
            .with("broker.session.timeout.ms", "2000");
    try (BrokerProcess first = BrokerProcess.start(founder());
        BrokerProcess second = BrokerProcess.start(impatient)) {
      Eventually.holds(() -> status(LATCHED) == 200, () -> "not ready");
      first.kill();
      Eventually.holds(() -> status("/ready/in-sync") == 503, () -> "the loss is not noticed");
      assertThat(status(LATCHED)).isEqualTo(200);
      second.kill();
    }
  }

  private int status(String path) {
    try {
      var connection =
          (HttpURLConnection)
              URI.create("http://127.0.0.1:" + probes + path).toURL().openConnection();
      connection.setReadTimeout(10_000);
      return connection.getResponseCode();
    } catch (IOException notYet) {
      return -1;
    }
  }

  @Test
  void aQuorumScalesUpAndDown() throws Exception {
    try (BrokerProcess first = BrokerProcess.start(founder())) {
      scale(first, inQuorum(2, "127.0.0.1").with("cordoned.log.dirs", "*"));
      assertThat(cluster(first, 1, "drain --keep 2")).contains("[1] are voters");
      assertThat(cluster(first, 1, "drain --broker 1")).contains("no other broker");
      assertThat(cluster(first, 1, "drain")).contains("give one of");
    }
  }

  @Test
  void aClusterWithZooKeeperScalesUpAndDown() throws Exception {
    try (Ensemble ensemble = Ensemble.of(folder, 1);
        BrokerProcess first =
            BrokerProcess.start(node(1).with("zookeeper.connect", ensemble.address()))) {
      scale(first, node(2).with("zookeeper.connect", ensemble.address()));
    }
  }

  @Test
  void tieredPartitionsJoinAndDrainThroughTheBucket() throws Exception {
    Files.createDirectories(folder.resolve("bucket"));
    try (BrokerProcess first = BrokerProcess.start(tiered(founder()))) {
      first.awaitReady();
      String servers = first.broker().bootstrapServers();
      try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
        admin
            .createTopics(
                List.of(
                    new NewTopic(TransactionalLoad.TOPIC, 3, (short) 1)
                        .configs(Map.of("remote.storage.enable", "true"))))
            .all()
            .get();
        try (var load = new TransactionalLoad(servers)) {
          load.awaitCommits(20);
          try (BrokerProcess _ = BrokerProcess.start(tiered(inQuorum(2, "127.0.0.1")))) {
            Eventually.holds(
                () -> highestLocalStart(admin) >= 40, () -> "no partition skipped its records");
            long joinedAt = highestLocalStart(admin);
            load.awaitCommits(20);
            assertThat(cluster(first, 0, "drain --broker 2")).contains("Broker 2 is empty");
            assertThat(highestLocalStart(admin)).isGreaterThan(joinedAt);
          }
          switchTieringOff(admin);
          Eventually.holds(
              () -> highestLocalStart(admin) == 0, () -> "the skipped records are not back");
          load.awaitCommits(3);
          load.assertExactlyOnce();
        }
      }
    }
  }

  private static void switchTieringOff(Admin admin) throws Exception {
    var changes =
        Stream.of(
                new ConfigEntry("remote.storage.enable", "false"),
                new ConfigEntry("remote.log.delete.on.disable", "true"))
            .map(it -> new AlterConfigOp(it, AlterConfigOp.OpType.SET))
            .toList();
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, TransactionalLoad.TOPIC);
    admin.incrementalAlterConfigs(Map.of(topic, changes)).all().get();
  }

  /** A log that fits into one fetch would simply be copied. */
  private BrokerSettings tiered(BrokerSettings node) {
    return node.forGroups()
        .with("remote.storage.url", folder.resolve("bucket").toUri().toString())
        .with("offsets.topic.replication.factor", "1")
        .with("transaction.state.log.replication.factor", "1")
        .with("transaction.state.log.min.isr", "1")
        .with("transaction.state.log.num.partitions", "1")
        .with("replica.fetch.max.bytes", "20000");
  }

  private static long highestLocalStart(Admin admin) {
    var wanted =
        TransactionalLoad.PARTITIONS.stream()
            .collect(Collectors.toMap(it -> it, _ -> OffsetSpec.earliestLocal()));
    return admin
        .listOffsets(wanted)
        .all()
        .toCompletionStage()
        .toCompletableFuture()
        .join()
        .values()
        .stream()
        .mapToLong(it -> it.offset())
        .max()
        .orElseThrow();
  }

  private static void scale(BrokerProcess first, BrokerSettings next) throws Exception {
    first.awaitReady();
    try (Admin admin =
        Admin.create(Map.of("bootstrap.servers", first.broker().bootstrapServers()))) {
      admin.createTopics(List.of(new NewTopic("t", 4, (short) 1))).all().get();
      try (BrokerProcess second = BrokerProcess.start(next)) {
        second.awaitReady();
        if (next.configs().containsKey("cordoned.log.dirs")) {
          liftCordon(first, admin);
        }
        Eventually.holds(() -> ledBySecond(admin) == 2, () -> "no share");
        assertThat(cluster(first, 0, "drain --broker 2")).contains("Broker 2 is empty");
        assertThat(ledBySecond(admin)).isZero();
        cluster(first, 0, "drain --cancel");
        Eventually.holds(() -> ledBySecond(admin) == 2, () -> "no share again");
        assertThat(cluster(first, 0, "drain --keep 1")).contains("Broker 2 is empty");
      }
      assertThat(cluster(first, 0, "drain --keep 1")).contains("forgotten broker 2");
      assertThat(cluster(first, 0, "drain --keep 1")).contains("No broker is draining");
    }
  }

  private static void liftCordon(BrokerProcess first, Admin admin) throws Exception {
    assertThat(admin.describeLogDirs(List.of(2)).allDescriptions().get().get(2).values())
        .singleElement()
        .matches(it -> it.isCordoned());
    assertThat(cluster(first, 1, "balance --watch 0")).contains("spread evenly");
    assertThat(ledBySecond(admin)).isZero();
    var lift =
        new AlterConfigOp(new ConfigEntry("cordoned.log.dirs", ""), AlterConfigOp.OpType.SET);
    admin
        .incrementalAlterConfigs(
            Map.of(new ConfigResource(ConfigResource.Type.BROKER, "2"), List.of(lift)))
        .all()
        .get();
  }

  private static long ledBySecond(Admin admin) {
    return admin
        .describeTopics(List.of("t"))
        .allTopicNames()
        .toCompletionStage()
        .toCompletableFuture()
        .join()
        .get("t")
        .partitions()
        .stream()
        .filter(it -> it.leader() != null && it.leader().id() == 2)
        .count();
  }

  private static String cluster(BrokerProcess at, int exitCode, String words) throws IOException {
    String line = "cluster " + words + " --bootstrap-server " + at.broker().bootstrapServers();
    Command ran =
        Tools.ofBarnabas("io.barnabas.cli.front.BarnabasCommand", List.of(line.split(" ")));
    assertThat(ran.exitCode()).as("%s", ran).isEqualTo(exitCode);
    return ran.output() + ran.errors();
  }
}
