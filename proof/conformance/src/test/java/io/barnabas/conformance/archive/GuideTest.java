package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.console.history.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Types what guides for Apache Kafka 0.11 to 3.0 say, in a shell, on an unpacked archive. */
class GuideTest {
  private static final String HEAP =
      "-server -Xms2G -Xmx2G -XX:PermSize=128m -XX:+UseG1GC -XX:MaxGCPauseMillis=200"
          + " -XX:ParallelGCThreads=8 -XX:ConcGCThreads=5 -XX:InitiatingHeapOccupancyPercent=70";

  private static final Path CONNECTORS = Path.of("target", "connectors").toAbsolutePath();

  private static final String TABLE_SOURCE =
      """
      name=orders
      connector.class=io.debezium.connector.postgresql.PostgresConnector
      database.hostname=localhost
      database.port=%d
      database.user=castle
      database.password=unused
      database.dbname=postgres
      plugin.name=pgoutput
      table.include.list=public.orders
      topic.prefix=shop
      """;

  private static final String AT = " --bootstrap-server localhost:9092";

  @TempDir static Path temporary;
  private static Terminal terminal;
  private static List<ProcessHandle> servers;

  /** A guide's reader edits the file that is there. */
  @BeforeAll
  static void startAsTheGuideSays() throws IOException, InterruptedException {
    terminal =
        Terminal.inNewArchive(
            temporary,
            Map.of(
                9092,
                Ports.free(),
                9093,
                Ports.free(),
                2181,
                Ports.free(),
                8083,
                Ports.free(),
                9999,
                Ports.free()));
    terminal.edit(
        "config/server.properties",
        "broker.id=0",
        "delete.topic.enable=true",
        "port=9092",
        "console.port=-1");
    terminal.edit("config/zookeeper.properties");
    terminal.edit(
        "config/connect-standalone.properties", "offset.storage.file.filename=connect.offsets");
    terminal.output(
        "export JMX_PORT=9999 KAFKA_HEAP_OPTS='"
            + HEAP
            + "'; bin/kafka-server-start.sh -daemon config/server.properties");
    terminal.output("bin/zookeeper-server-start.sh -daemon config/zookeeper.properties");
    terminal.awaitInFile("logs/kafkaServer.out", "ready at 127.0.0.1:9092");
    terminal.await("bin/zkServer.sh status", "Mode: standalone");
    servers = terminal.running();
  }

  @AfterEach
  void endWhatTheTestStarted() {
    terminal.killAllBut(servers);
  }

  @AfterAll
  static void stopAsTheGuideSays() {
    try (Terminal _ = terminal) {
      terminal.output("bin/kafka-server-stop.sh config/server.properties");
      terminal.output("bin/zookeeper-server-stop.sh");
      Eventually.holds(() -> terminal.running().isEmpty(), terminal::running);
    }
  }

  @Test
  void theBrokerGoesOnWithoutOptionsOfOldJvms() {
    assertThat(terminal.output("cat logs/kafkaServer.out"))
        .contains("does not know -XX:PermSize=128m and ignores it");
  }

  @Test
  void metricsAreOnTheJmxPortAndToolsOfTheSameShellWork() {
    assertThat(
            terminal.output(
                "JMX_PORT=9999 bin/kafka-jmx.sh --jmx-url service:jmx:rmi:///jndi/rmi://localhost:9999/jmxrmi"
                    + " --object-name kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions"
                    + " --one-time true --report-format properties"))
        .contains(":Value=0");
    terminal.output("JMX_PORT=9999 bin/kafka-topics.sh --list" + AT);
  }

  @Test
  void theJmxPortAndTheDataAreClosedToStrangers() {
    assertOnLoopback(9999);
    assertThat(terminal.output("find data logs/server.log logs/audit.log -maxdepth 0 -perm /o=rwx"))
        .isEmpty();
  }

  private static void assertOnLoopback(int port) {
    assertThat(
            terminal.output("ss -Hltn sport = :" + port).lines().map(it -> it.split(" +", -1)[3]))
        .isNotEmpty()
        .allMatch(it -> it.contains("127.0.0.1") || it.startsWith("[::1]"));
  }

  @Test
  void commandsOnThePathWorkFromAnyFolder() {
    Command help =
        terminal.typed("export KAFKA_HOME=$PWD; PATH=$PATH:$KAFKA_HOME/bin; cd /; kafka-topics.sh");
    assertThat(help.output() + help.errors()).contains("--create", "--replication-factor");
  }

  @Test
  void theHeapCanBeEditedInTheStartScriptAndListenersCountBeforePort() throws IOException {
    terminal.output(
        "sed -i 's/export KAFKA_HEAP_OPTS=.*/export KAFKA_HEAP_OPTS=\"-Xmx1G -Xms1G\"\\nexport JMX_PORT=%d/' bin/kafka-server-start.sh"
            .formatted(Ports.free()));
    terminal.edit(
        "config/edited.properties",
        "port=9849",
        "listeners=PLAINTEXT://127.0.0.1:9093",
        "log.dirs=edited",
        "console.port=-1");
    terminal.output(
        "LOG_DIR=edited-logs bin/kafka-server-start.sh -daemon config/edited.properties");

    assertThat(terminal.awaitInFile("edited-logs/kafkaServer.out", "ready at 127.0.0.1:9093"))
        .containsPattern("Warning: (?=.*port)(?=.*listeners)");
    assertThat(
            terminal.output(
                System.getProperty("java.home") + "/bin/jps -mv | grep edited.properties"))
        .contains("-Xmx1G -Xms1G", "jmxremote.port");
    terminal.await("bin/barnabas doctor --bootstrap-server localhost:9093", "127.0.0.1:9093");
  }

  @Test
  void aFolderOfAnotherClusterIsNamed() throws IOException {
    List<String> ids = List.of("4L6g3nShT-eMCtK--X86sw", "MkU3OEVBNTcwNTJENDM2Qg");
    for (int i = 0; i < ids.size(); i++) {
      terminal.edit(i + ".properties", "log.dirs=disk" + i, "host.name=localhost", "port=9093");
      terminal.output(
          "bin/kafka-storage.sh format -t %s -c %d.properties".formatted(ids.get(i), i));
    }
    assertThat(
            terminal.refusal(
                "bin/kafka-server-start.sh 0.properties --override log.dirs=disk0,disk1"))
        .contains(ids)
        .contains("meta.properties", "log.dirs");
  }

  @Test
  void jpsShowsKafka() {
    assertThat(terminal.output(System.getProperty("java.home") + "/bin/jps"))
        .containsPattern("(?m)^\\d+ Kafka$")
        .containsPattern("(?m)^\\d+ QuorumPeerMain$");
  }

  @Test
  void aTopicIsCreatedWidenedAndDeleted() {
    assertThat(
            terminal.output(
                "bin/kafka-topics.sh --create --partitions 1 --replication-factor 1 --topic second"
                    + AT))
        .isEqualTo("Created topic second.\n");
    terminal.output("bin/kafka-topics.sh --topic second --alter --partitions 3" + AT);
    assertThat(terminal.output("bin/kafka-topics.sh --topic second --describe" + AT))
        .contains("PartitionCount: 3", "Leader: 0");
    terminal.output("bin/kafka-topics.sh --delete --topic second" + AT);
    assertThat(terminal.output("bin/kafka-topics.sh --list" + AT).lines()).doesNotContain("second");
  }

  @Test
  void whoNamesZooKeeperIsToldWhatToNameInstead() {
    assertThat(
            terminal
                .typed("bin/kafka-topics.sh --list --zookeeper localhost:" + Ports.free())
                .errors())
        .contains("Use --bootstrap-server localhost:9092");
  }

  @Test
  void aMessageIsInTheFileRightAfterItWasSent() {
    terminal.output(
        "echo 'hello, castle' | bin/kafka-console-producer.sh --broker-list localhost:9092 --topic first");
    assertThat(
            terminal.output(
                "bin/kafka-console-consumer.sh --topic=first --from-beginning --max-messages 1"
                    + AT))
        .isEqualTo("hello, castle\n");
    assertThat(terminal.output("ls data/first-0"))
        .contains("00000000000000000000.log", ".index", ".timeindex");
    assertThat(
            terminal.output(
                "bin/kafka-run-class.sh kafka.tools.DumpLogSegments --print-data-log"
                    + " --files data/first-0/00000000000000000000.log"))
        .contains("payload: hello, castle");
  }

  @Test
  void theFilesForClientsCanBeUsedAsTheyAre() {
    terminal.output(
        "echo one | bin/kafka-console-producer.sh --topic third --producer.config config/producer.properties"
            + AT);
    assertThat(read("third", "1 --consumer.config config/consumer.properties")).isEqualTo("one\n");
    assertThat(terminal.output("bin/kafka-consumer-groups.sh --list" + AT))
        .contains("test-consumer-group");
  }

  @Test
  void aLookIntoZooKeeper() {
    assertThat(terminal.output("bin/zookeeper-shell.sh localhost:2181 ls /"))
        .contains("[zookeeper]");
    assertThat(terminal.typed("bin/zkServer.sh start").output()).contains("already running");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kafka-broker-api-versions.sh                                                  | Produce(0): 0 to
          kafka-configs.sh --describe --all --entity-type brokers --entity-name 0       | log.retention.hours=168
          kafka-consumer-perf-test.sh --topic rest --messages 1                         | data.consumed.in.MB
          kafka-get-offsets.sh --topic rest --time -2                                   | rest:0:0
          kafka-leader-election.sh --election-type preferred --topic rest --partition 0 | Valid replica already elected
          kafka-log-dirs.sh --describe                                                  | "partition":"rest-0"
          kafka-producer-perf-test.sh --topic rest --num-records 5 --record-size 9 --throughput -1 | 5 records sent
          kafka-streams-application-reset.sh --application-id words --input-topics rest | Done.
          kafka-transactions.sh list                                                    | TransactionalId
          kafka-verifiable-consumer.sh --topic rest --group-id checked --max-messages 1 | records_consumed
          kafka-verifiable-producer.sh --topic rest --max-messages 1                    | producer_send_success
          """)
  @Tag("long")
  void theRestOfBinAnswersAsKafkasDoes(String line, String answer) {
    terminal.output(
        "[ -d data/rest-0 ] || echo one | bin/kafka-console-producer.sh --topic rest" + AT);
    assertThat(terminal.output("bin/" + line.replace(".sh", ".sh" + AT))).contains(answer);
  }

  @ParameterizedTest
  @CsvSource({
    "kafka-mirror-maker.sh, connect-mirror-maker.sh",
    "kafka-preferred-replica-election.sh, kafka-leader-election.sh",
    "trogdor.sh, kafka-producer-perf-test.sh",
    "zookeeper-security-migration.sh, zookeeper-shell.sh"
  })
  void whatIsGoneNamesWhatToUse(String gone, String instead) {
    assertThat(terminal.refusal("bin/" + gone)).contains(instead);
  }

  /** Its jars come from Maven Central at the first use. */
  @Test
  @Tag("long")
  void connectCopiesAFileAndATable() throws IOException {
    terminal.edit("test.txt", "one", "two");
    terminal.edit("config/connect-standalone.properties", "plugin.path=" + CONNECTORS);
    startWorker("connect-standalone", "config/connect-file-source.properties");
    assertThat(read("connect-test", "2")).contains("\"payload\":\"one\"", "\"payload\":\"two\"");

    Path programs = PostgresServer.programs();
    assumeTrue(programs != null, "there is no PostgreSQL (Debian: apt install postgresql)");
    try (PostgresServer database = PostgresServer.start(programs)) {
      database.run("create table orders as select 1 as id, 'a castle' as article");
      addConnector("orders", TABLE_SOURCE.formatted(database.port()));
      assertThat(read("shop.public.orders", "1")).contains("\"article\":\"a castle\"");
      terminal.killAllBut(servers);
    }
  }

  @Test
  @Tag("long")
  void aDistributedWorkerCopiesAFile() throws IOException {
    terminal.edit("shared.txt", "one");
    terminal.edit("config/connect-distributed.properties");
    startWorker("connect-distributed", "");
    addConnector("shared", "connector.class=FileStreamSource\nfile=shared.txt\ntopic=shared");
    assertThat(read("shared", "1")).contains("\"payload\":\"one\"");
  }

  @Test
  @Tag("long")
  void aTopicIsMirroredToAnotherCluster() throws IOException {
    terminal.output(
        "LOG_DIR=mirror-logs bin/kafka-server-start.sh -daemon --override port=9093 --override log.dirs=mirror");
    terminal.output("echo one | bin/kafka-console-producer.sh --topic mirrored" + AT);
    terminal.edit("config/connect-mirror-maker.properties");
    startWorker("connect-mirror-maker", "");
    assertThat(
            terminal.output(
                "bin/kafka-console-consumer.sh --bootstrap-server localhost:9093 --topic A.mirrored --from-beginning --max-messages 1"))
        .isEqualTo("one\n");
  }

  /** The first compiler alone starts it with half the processor time. */
  private static void startWorker(String name, String connector) {
    terminal.output(
        "KAFKA_OPTS=-XX:TieredStopAtLevel=1 bin/%1$s.sh -daemon config/%1$s.properties %2$s"
            .formatted(name, connector));
  }

  private static void addConnector(String name, String properties) {
    String json = "{\"" + properties.strip().replace("=", "\":\"").replace("\n", "\",\"") + "\"}";
    terminal.await(
        "curl -s --noproxy '*' -X PUT -H 'Content-Type: application/json' -d '%s' localhost:8083/connectors/%s/config"
            .formatted(json, name),
        "\"tasks\"");
    assertOnLoopback(8083);
  }

  private static String read(String topic, String countAndOptions) {
    return terminal.output(
        "bin/kafka-console-consumer.sh --from-beginning --topic %s --max-messages %s"
                .formatted(topic, countAndOptions)
            + AT);
  }
}
