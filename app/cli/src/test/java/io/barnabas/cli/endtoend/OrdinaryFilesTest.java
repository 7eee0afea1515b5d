package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.cli.ToolRun;
import io.barnabas.cli.consumer.ConsoleConsumerCommand;
import io.barnabas.cli.groups.ConsumerGroupsCommand;
import io.barnabas.cli.producer.ConsoleProducerCommand;
import io.barnabas.cli.reassign.ReassignPartitionsCommand;
import io.barnabas.cli.records.DeleteRecordsCommand;
import io.barnabas.cli.storage.ServerConfigFile;
import io.barnabas.cli.topics.TopicsCommand;
import io.barnabas.client.ClientProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the tools with input files in the encodings and formats that users commonly save. */
class OrdinaryFilesTest {
  private static final Path SAMPLES = Path.of("src/test/resources/ordinary-files");
  @TempDir static Path folder;
  private static TestBroker broker;

  @BeforeAll
  static void start() {
    broker = TestBroker.start(folder.resolve("data"), Map.of("offsets.topic.num.partitions", "1"));
    broker.run(TopicsCommand::new, "--create --topic orders --partitions 3");
  }

  @AfterAll
  static void stop() {
    broker.close();
  }

  @Test
  void serverFilesAreReadWhateverTheirCommentsAre() {
    for (String name : List.of("server-bom.properties", "server-gbk-comment.properties")) {
      assertThat(ServerConfigFile.read(SAMPLES.resolve(name)).topicDefaults().retentionMs())
          .isEqualTo(720 * 3_600_000L);
    }
    assertThat(
            ServerConfigFile.read(SAMPLES.resolve("server-latin1-comment.properties"))
                .numPartitions())
        .isEqualTo(3);
  }

  @Test
  void aBadValueIsToldWithFileLineAndCause() throws IOException {
    Path file = Files.writeString(folder.resolve("bad"), "# one\r\nnum.partitions=3 # three\r\n");
    assertThatThrownBy(() -> ServerConfigFile.read(file))
        .hasMessageEndingWith(file + ", line 2; a comment needs a line of its own)");
  }

  @Test
  void clientFilesAreRead() {
    assertThat(ClientProperties.load(SAMPLES.resolve("client-bom.properties")).values())
        .isEqualTo(Map.of("isolation.level", "read_committed"));
    assertThat(
            ClientProperties.load(SAMPLES.resolve("client-boolean-case.properties"))
                .flag("enable.auto.commit", true))
        .isFalse();
  }

  @Test
  void clientsResolvePlaceholdersOrFail() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("client"),
            "config.providers=dir\nsecurity.protocol=${dir:" + folder + ":protocol}");
    assertThat(broker.run(TopicsCommand::new, "--list --command-config " + file).out())
        .contains("security.protocol: can't resolve");
    Files.writeString(folder.resolve("protocol"), "PLAINTEXT\n");
    assertThat(broker.run(TopicsCommand::new, "--list --command-config " + file).out())
        .contains("orders");
  }

  @Test
  void clientPropertiesPrintNoSecret() {
    for (String name : List.of("sasl.jaas.config", "ssl.key.password", "ssl.keystore.key")) {
      assertThat(ClientProperties.of(name, "hunter2").toString())
          .contains(name)
          .doesNotContain("hunter2");
    }
  }

  @Test
  void aReassignmentWithAByteOrderMarkIsRead() {
    assertThat(
            broker
                .run(
                    ReassignPartitionsCommand::new,
                    "--verify --reassignment-json-file " + SAMPLES.resolve("reassign-bom.json"))
                .out())
        .contains("orders-0 is completed", "orders-1 is completed");
  }

  @Test
  void aSecondDocumentIsRefused() {
    ToolRun run =
        broker.run(
            DeleteRecordsCommand::new,
            "--offset-json-file " + SAMPLES.resolve("delete-two-documents.json"));
    assertThat(run.exitCode()).isNotZero();
    assertThat(run.err()).contains("delete-two-documents.json", "line 2: a second document");
  }

  @Test
  void everyRowOfAResetCountsOrIsReported() {
    String reset = "--reset-offsets --export --from-file " + SAMPLES.resolve("reset-bom.csv");
    assertThat(broker.run(ConsumerGroupsCommand::new, reset + " --group billing").out().lines())
        .containsExactly("orders,0,0", "orders,1,0", "orders,2,0");
    ToolRun other = broker.run(ConsumerGroupsCommand::new, reset + " --group biling");
    assertThat(other.exitCode()).isNotZero();
    assertThat(other.err()).contains("orders-0", "'billing'", "no row for group 'biling'");
  }

  @Test
  void aTabSeparatesAndAByteOrderMarkIsNoPartOfTheFirstKey() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("tab"), "\uFEFFparse.key=TRUE \nprint.key=true\nkey.separator=\\t\n");
    broker.runWithInput(
        "\uFEFFk\tv\r\n", ConsoleProducerCommand::new, "--topic tabs --reader-config " + file);
    assertThat(
            consume(
                    "tabs --formatter kafka.tools.DefaultMessageFormatter --formatter-config "
                        + file)
                .out())
        .isEqualTo("k\tv\n");
  }

  @Test
  void kafkasFormatterPrintsCommittedOffsets() {
    broker.run(
        ConsumerGroupsCommand::new,
        "--reset-offsets --group g --topic orders:1 --to-earliest --execute");
    for (String name :
        List.of(
            "org.apache.kafka.tools.consumer.", "kafka.coordinator.group.GroupMetadataManager$")) {
      assertThat(
              consume("__consumer_offsets --formatter " + name + "OffsetsMessageFormatter").out())
          .startsWith(
              "{'key':{'type':1,'data':{'group':'g','topic':'orders','partition':1}},'value':{'version':"
                  .replace('\'', '"'))
          .contains("\"offset\":0");
    }
    assertThat(consume("orders --formatter com.example.Mine").err())
        .contains("com.example.Mine can't be loaded");
  }

  private static ToolRun consume(String arguments) {
    return broker.run(
        ConsoleConsumerCommand::new,
        "--partition 0 --offset 0 --max-messages 1 --topic " + arguments);
  }
}
