package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.OfficialAdmin;
import io.barnabas.conformance.client.OfficialConsumer;
import io.barnabas.conformance.client.OfficialProducer;
import io.barnabas.conformance.client.Outgoing;
import io.barnabas.conformance.client.Release;
import io.barnabas.conformance.faults.Load;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Official clients ride through the end of the active controller, and of the majority. */
@Tag("long")
class QuorumFailoverTest {
  private static final String TOPIC = "orders";
  private static final int RECORDS = 200;

  @TempDir Path folder;

  @Test
  void theClusterGoesOnWhenItsActiveControllerIsKilled() throws IOException {
    try (ThreeNodes cluster = ThreeNodes.start(folder)) {
      create(cluster.broker(1), TOPIC, 3);
      assertToolsAgree(cluster.broker(1));
      int active = cluster.activeController(1);
      Broker survivor = cluster.broker(active % 3 + 1);
      try (OfficialProducer producer =
          Clients.newest(survivor).producer("request.timeout.ms", "3000")) {
        producer.send(records());
        killUnderLoad(cluster.process(active), survivor);
        producer.send(records());
        create(survivor, "after", 2);
        cluster.restart(active);
        cluster.process(active).awaitReady();
        Eventually.holds(
            () -> inSync(survivor, TOPIC) == 3, () -> "in sync: " + inSync(survivor, TOPIC));
        theMajorityIsLostAndComesBack(cluster, active % 3 + 1);
        producer.send(records());
      }
      assertThat(count(survivor)).isEqualTo(3 * RECORDS);
      create(survivor, "last", 3);
    }
  }

  /** The oldest release is the first that is idempotent. */
  private static void killUnderLoad(BrokerProcess process, Broker survivor) throws IOException {
    try (Load load =
        Load.on(
            survivor,
            List.of(Release.V0_11, Release.V2_8, Release.V4_4),
            "request.timeout.ms",
            "30000")) {
      load.awaitProgress();
      process.kill();
      load.check();
    }
  }

  /** Our tool says of the quorum what Kafka's says. */
  private static void assertToolsAgree(Broker broker) throws IOException {
    List<String> arguments =
        List.of("--bootstrap-server", broker.bootstrapServers(), "describe", "--status");
    Command kafkas = Tools.ofKafka("org.apache.kafka.tools.MetadataQuorumCommand", arguments);
    assertThat(kafkas.output()).contains("CurrentVoters");
    assertThat(lasting(Tools.ofBarnabas("io.barnabas.cli.quorum.MetadataQuorumCommand", arguments)))
        .isEqualTo(lasting(kafkas));
  }

  /** Without what is different a moment later. */
  private static List<String> lasting(Command command) {
    return command
        .output()
        .lines()
        .filter(line -> !line.startsWith("HighWatermark") && !line.startsWith("MaxFollower"))
        .toList();
  }

  private static void theMajorityIsLostAndComesBack(ThreeNodes cluster, int survivor)
      throws IOException {
    int second = survivor % 3 + 1;
    int third = second % 3 + 1;
    cluster.process(second).kill();
    cluster.process(third).kill();
    cluster.restart(second);
    cluster.restart(third);
    cluster.process(second).awaitReady();
    cluster.process(third).awaitReady();
    Broker asked = cluster.broker(second);
    Eventually.holds(() -> inSync(asked, TOPIC) == 3, () -> "in sync: " + inSync(asked, TOPIC));
  }

  private static void create(Broker broker, String topic, int replicas) {
    try (OfficialAdmin admin = Clients.newest(broker).admin()) {
      Eventually.holds(() -> admin.brokerAddresses().size() == replicas, () -> "brokers");
      admin.createTopic(topic, 1, replicas, Map.of());
    }
  }

  private static int inSync(Broker broker, String topic) {
    try (OfficialAdmin admin = Clients.newest(broker).admin()) {
      return admin.describeTopic(topic).get(0).inSync().size();
    }
  }

  private static List<Outgoing> records() {
    return IntStream.range(0, RECORDS)
        .mapToObj(i -> Outgoing.of(TOPIC, 0, null, "order " + i))
        .toList();
  }

  private static long count(Broker broker) {
    try (OfficialConsumer consumer = Clients.newest(broker).consumer()) {
      return consumer.endOffsets(TOPIC, 0).get(0);
    }
  }
}
