package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.Tool.ToolFactory;
import io.barnabas.cli.ToolRun;
import io.barnabas.cli.configs.ConfigsCommand;
import io.barnabas.cli.consumer.ConsoleConsumerCommand;
import io.barnabas.cli.election.LeaderElectionCommand;
import io.barnabas.cli.performance.ConsumerPerformanceCommand;
import io.barnabas.cli.performance.ProducerPerformanceCommand;
import io.barnabas.cli.producer.ConsoleProducerCommand;
import io.barnabas.cli.quorum.FeaturesCommand;
import io.barnabas.cli.quorum.KafkaClusterCommand;
import io.barnabas.cli.storage.StorageCommand;
import io.barnabas.cli.topics.TopicsCommand;
import io.barnabas.cli.verifiable.VerifiableConsumerCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The effects of the rarer options of Kafka's tools. */
class KafkaOptionsTest {
  private static TestBroker broker;

  @BeforeAll
  static void start(@TempDir Path data) {
    broker = TestBroker.start(data, Map.of("node.id", "4", "offsets.topic.num.partitions", "1"));
  }

  @AfterAll
  static void stop() {
    broker.close();
  }

  private static String out(ToolRun run) {
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out();
  }

  private static String out(ToolFactory tool, String arguments) {
    return out(broker.run(tool, arguments));
  }

  private static ToolRun cluster(String arguments) {
    return ToolRun.of(
        KafkaClusterCommand::create, (arguments + " -b " + broker.server()).split(" "));
  }

  @Test
  void apiVersionsAreShownForEachBroker() {
    assertThat(out(cluster("api-versions")))
        .startsWith(
            broker.server() + " (id: 4 rack: null isFenced: false) -> (\n\tProduce(0): 0 to ")
        .containsPattern("\tApiVersions\\(18\\): 0 to (\\d+) \\[usable: \\1],\n")
        .endsWith("\n)\n");
  }

  @Test
  void everyNameOfTheClientsFileIsRead(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("client"), "security.protocol=PIGEON");

    assertThat(cluster("cluster-id --command-config " + file).err()).contains("PIGEON");
    String election = "--election-type preferred --all-topic-partitions --admin.config " + file;
    assertThat(broker.run(LeaderElectionCommand::new, election).err()).contains("PIGEON");
  }

  @ParameterizedTest
  @CsvSource({
    "user, producer_byte_rate=1001",
    "client, consumer_byte_rate=1002",
    "ip, connection_creation_rate=1003"
  })
  void defaultQuotasHaveAShortForm(String type, String quota) {
    out(ConfigsCommand::new, "--alter --%s-defaults --add-config %s".formatted(type, quota));

    assertThat(out(ConfigsCommand::new, "--describe --entity-type " + type + "s --entity-default"))
        .contains(quota)
        .isEqualTo(out(ConfigsCommand::new, "--describe --" + type + "-defaults"));
    assertThat(
            broker
                .run(ConfigsCommand::new, "--describe --%1$s-defaults --%1$s x".formatted(type))
                .err())
        .contains("only once");
  }

  @Test
  void featuresAreAskedOfOneNode() {
    assertThat(out(FeaturesCommand::create, "describe --node-id 4")).contains("metadata.version");
    ToolRun absent = broker.run(FeaturesCommand::create, "describe --node-id 77");
    assertThat(absent.exitCode()).isOne();
    assertThat(absent.err()).contains("77");
  }

  @Test
  void featuresAreLookedUpWithoutACluster() {
    for (ToolFactory tool : List.<ToolFactory>of(FeaturesCommand::create, StorageCommand::create)) {
      assertThat(out(ToolRun.of(tool, "version-mapping", "--release-version", "4.0")))
          .isEqualTo(
              """
              metadata.version=25 (4.0)
              kraft.version=1
              transaction.version=2
              group.version=1
              eligible.leader.replicas.version=0
              share.version=0
              streams.version=0
              """);
      assertThat(
              out(
                  ToolRun.of(
                      tool,
                      "feature-dependencies",
                      "--feature=group.version=1",
                      "--feature=eligible.leader.replicas.version=1")))
          .isEqualTo(
              """
              group.version=1 has no dependencies.
              eligible.leader.replicas.version=1 requires:
                  metadata.version=23 (4.0-IV1)
              """);
      assertThat(ToolRun.of(tool, "feature-dependencies", "--feature=group.version=9").err())
          .contains("0 to 1, not 9");
    }
  }

  @Test
  void keysFollowTheirDistributionAndSeed() {
    assertThat(sent("turns", "--key-distribution range --record-key-range 3"))
        .matches("0\t\\w+\n1\t\\w+\n2\t\\w+\n0\t\\w+\n1\t\\w+\n2\t\\w+\n");
    String random = "--key-distribution random --record-key-range 100 --random-seed ";
    assertThat(sent("a", random + 7))
        .matches("(\\d\\d?\t\\w+\n){6}")
        .isEqualTo(sent("b", random + 7))
        .isNotEqualTo(sent("c", random + 8));
    assertThat(send("d", "--key-distribution range").err()).contains("--record-key-range");
  }

  private static ToolRun send(String topic, String options) {
    return broker.run(
        ProducerPerformanceCommand::new,
        "--num-records 6 --record-size 5 --throughput -1 --topic " + topic + " " + options);
  }

  private static String sent(String topic, String options) {
    out(send(topic, options));
    return out(
        ConsoleConsumerCommand::new,
        "--partition 0 --offset 0 --max-messages 6 --property print.key=true --topic " + topic);
  }

  @Test
  void totalsAndEndsAreReported() {
    assertThat(out(send("counted", "--print-metrics")))
        .containsPattern(
            "producer-metrics:record-send-total:\\{client-id=perf-producer-client} +: 6.000");
    assertThat(
            out(ConsumerPerformanceCommand::new, "--topic counted --num-records 6 --print-metrics"))
        .containsPattern("records-consumed-total:\\S+ +: 6.000");
    assertThat(
            out(
                ConsoleConsumerCommand::new,
                "--topic counted --partition 0 --offset 0 --max-messages 1 --enable-systest-events"))
        .endsWith("\nshutdown_complete\n");
    String verifiable = "--topic counted --group-id v --max-messages 6 --close-timeout ";
    assertThat(out(VerifiableConsumerCommand::new, verifiable + 0)).contains("shutdown_complete");
    assertThat(broker.run(VerifiableConsumerCommand::new, verifiable + -1).err())
        .contains("0 or more");
  }

  @ParameterizedTest
  @CsvSource({
    "--max-memory-bytes -1, buffer.memory",
    "--timeout 5000 --request-timeout-ms 1000 --command-property delivery.timeout.ms=2000, come to 6000",
    "--max-block-ms -1, max.block.ms",
    "--metadata-expiry-ms -1, metadata.max.age.ms",
    "--line-reader com.example.Mine, without Kafka's classes"
  })
  void theConsoleProducersOptionsReachItsClient(String options, String complaint) {
    ToolRun run =
        broker.runWithInput("a line\n", ConsoleProducerCommand::new, "--topic p " + options);

    assertThat(run.exitCode()).isOne();
    assertThat(run.err()).contains(complaint);
  }

  @Test
  void kafkasOwnLineReaderIsBuiltIn() {
    String options = "--topic lines --line-reader org.apache.kafka.tools.LineMessageReader";
    out(broker.runWithInput("a line\n", ConsoleProducerCommand::new, options));

    assertThat(
            out(
                ConsoleConsumerCommand::new,
                "--topic lines --partition 0 --offset 0 --max-messages 1"))
        .isEqualTo("a line\n");
  }

  @Test
  void theTopicsToolOnlyWarnsOfDeleteConfig() {
    ToolRun run = broker.run(TopicsCommand::new, "--list --delete-config retention.ms");

    assertThat(run.exitCode()).isZero();
    assertThat(run.err()).contains("kafka-configs.sh");
  }
}
