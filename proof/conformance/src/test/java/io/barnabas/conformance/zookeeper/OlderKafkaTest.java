package io.barnabas.conformance.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Barnabas takes over clusters of Apache Kafka with their configurations, ZooKeeper and folders.
 */
@Timeout(400)
class OlderKafkaTest {
  @TempDir Path folder;

  @Test
  void oneBrokerOfKafka39IsTakenOver() throws Exception {
    try (Installation cluster = new Installation(folder, Ensemble.of(folder, 1), 1)) {
      Shop shop = new Shop(cluster, 1);
      cluster.start(OldKafka.V3_9);
      shop.trade("monday");
      cluster.stop();
      cluster.start(Make.barnabas());
      shop.trade("tuesday");
    }
  }

  @Test
  @Tag("long")
  void aClusterOfKafka28IsTakenOverAndGivenBack() throws Exception {
    takeOverAndGiveBack(OldKafka.V2_8);
  }

  @Test
  @Tag("long")
  void soIsOneOfKafka39() throws Exception {
    takeOverAndGiveBack(OldKafka.V3_9);
  }

  private void takeOverAndGiveBack(OldKafka kafka) throws Exception {
    try (Installation cluster = new Installation(folder, Ensemble.of(folder, 1), 2)) {
      // The console leaves files beside the logs, and Kafka must not mind them.
      cluster.set("console.port", "0");
      Shop shop = new Shop(cluster, 2);
      cluster.start(kafka);
      shop.trade("monday");
      Command check =
          Installation.barnabas(
              "import-kafka", "--check", Installation.fileOf(cluster.settings(0)).toString());
      assertThat(check.output())
          .as("%s", check)
          .contains("4 topics with 6 partitions", "stop all of the brokers [0, 1]");
      cluster.stop();

      cluster.start(Make.barnabas());
      shop.trade("tuesday");
      cluster.stop();

      cluster.start(kafka);
      shop.trade("wednesday");
    }
  }

  @Test
  @Tag("long")
  void aKilledKafka011IsTakenOverWithItsZooKeeper34() throws Exception {
    Ensemble old = new Ensemble(folder, 1, OldKafka.V0_11.command(List.of(Ensemble.MAIN_CLASS)));
    try (Installation cluster = new Installation(folder, old, 1)) {
      cluster.set("broker.id", "-1");
      cluster.start(OldKafka.V0_11);
      OldKafka.V0_11.tool(
          "TopicCommand --create --topic letters --partitions 1 --replication-factor 1 --config retention.ms=-1 --zookeeper "
              + old.address());
      console(cluster, "one\n", "ConsoleProducer --request-required-acks 1 --broker-list");
      String readOne =
          "ConsoleConsumer --from-beginning --max-messages 1 --consumer-property group.id=readers --bootstrap-server";
      assertThat(console(cluster, "", readOne)).isEqualTo("one\n");
      console(cluster, "two\n", "ConsoleProducer --request-required-acks 1 --broker-list");
      BrokerSettings beside =
          BrokerSettings.in(folder.resolve("beside"))
              .with("zookeeper.connect", old.address())
              .with("zookeeper.session.timeout.ms", "2000");
      try (BrokerProcess refused = BrokerProcess.launch(beside)) {
        assertThat(refused.awaitExit()).isEqualTo(1);
        assertThat(refused.stderr().getLast())
            .contains("Broker 1001", "is an Apache Kafka", "stop all");
      }
      cluster.process(0).kill();

      cluster.start(Make.barnabas());
      cluster.process(0).awaitReady();
      console(cluster, "three\n", "ConsoleProducer --request-required-acks 1 --broker-list");
      assertThat(Shop.read(cluster, "letters", "readers", List.of("three")))
          .containsExactly("two", "three");
      OldKafka.V0_11.tool(
          "TopicCommand --alter --topic letters --partitions 2 --zookeeper " + old.address());
      cluster.awaitInSync("letters", 2);
      assertThat(
              OldKafka.V0_11.tool(
                  "TopicCommand --describe --topic letters --zookeeper " + old.address()))
          .contains("retention.ms=-1", "Partition: 1\tLeader: 1001");
      assertThat(Shop.read(cluster, "letters", "others", List.of("three")))
          .containsExactly("one", "two", "three");
    }
  }

  private static String console(Installation cluster, String input, String line)
      throws IOException {
    String whole = "kafka.tools.%s %s --topic letters".formatted(line, cluster.bootstrapServers());
    return Command.run(input, OldKafka.V0_11.command(List.of(whole.split(" ")))).output();
  }
}
