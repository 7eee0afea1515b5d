package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.configs.ConfigsCommand;
import io.barnabas.cli.doctor.DoctorCommand;
import io.barnabas.cli.election.LeaderElectionCommand;
import io.barnabas.cli.reassign.ReassignPartitionsCommand;
import io.barnabas.cli.topics.TopicsCommand;
import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.Incoming;
import io.barnabas.conformance.client.OfficialAdmin;
import io.barnabas.conformance.client.OfficialConsumer;
import io.barnabas.conformance.client.OfficialProducer;
import io.barnabas.conformance.client.Outgoing;
import io.barnabas.conformance.group.Eventually;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Partitions on several brokers: where official clients read them, and tools that move them. */
class MovingPartitionsTest {
  private static final String REASSIGN = "reassign.ReassignPartitionsCommand";
  private static final int RECORDS = 500;

  /** No broker ends here, and a slow one must not be fenced. */
  private static final int SESSION_TIMEOUT_MS = 60_000;

  @TempDir private static Path folder;
  private static ThreeBrokers cluster;

  @BeforeAll
  static void start() throws IOException {
    cluster = ThreeBrokers.start(folder, SESSION_TIMEOUT_MS);
    try (OfficialAdmin admin = admin()) {
      Eventually.holds(() -> admin.brokerAddresses().size() == 3, () -> "brokers");
    }
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  private static Broker broker() {
    return cluster.broker(1);
  }

  private static OfficialAdmin admin() {
    return Clients.newest(broker()).admin();
  }

  private static void produce(String topic, int from) {
    try (OfficialProducer producer = Clients.newest(broker()).producer()) {
      producer.send(
          IntStream.range(from, from + RECORDS)
              .mapToObj(i -> Outgoing.of(topic, 0, null, "value " + i))
              .toList());
    }
  }

  @Test
  void aConsumerReadsFromTheReplicaInItsRack() {
    try (OfficialAdmin admin = admin()) {
      admin.createAssignedTopic("near", Map.of(0, List.of(1, 2, 3)));
    }
    produce("near", 0);
    TopicPartition partition = new TopicPartition("near", 0);
    Map<String, Object> settings =
        Map.of("bootstrap.servers", broker().bootstrapServers(), "client.rack", "rack-3");
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(partition));
      consumer.seekToBeginning(List.of(partition));
      List<String> read = new ArrayList<>();
      Eventually.holds(
          () -> {
            consumer.poll(Duration.ofMillis(50)).forEach(record -> read.add(record.value()));
            return read.size() >= RECORDS;
          },
          read::size);
      assertThat(read).hasSize(RECORDS);
      assertThat(
              consumer.metrics().entrySet().stream()
                  .filter(metric -> metric.getKey().name().equals("preferred-read-replica"))
                  .map(metric -> metric.getValue().metricValue()))
          .containsExactly(3);
    }
  }

  /** What a tool of ours prints, run in this process. */
  private static String ours(Tool.ToolFactory tool, String... arguments) {
    Command run = run(tool, arguments);
    assertThat(run.exitCode()).as(run.errors()).isZero();
    return run.output();
  }

  /** Why a plan is not carried out. */
  private static String refusalOf(String plan) {
    Command run =
        run(ReassignPartitionsCommand::new, "--execute", "--reassignment-json-file", plan);
    assertThat(run.exitCode()).isOne();
    return run.errors();
  }

  private static Command run(Tool.ToolFactory tool, String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Console console =
        new Console(
            new ByteArrayInputStream(new byte[0]),
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8));
    int exitCode = Tool.run(tool, console, connected(arguments).toArray(String[]::new));
    return new Command(
        exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  private static String kafkas(String tool, String... arguments) throws IOException {
    Command run = Tools.ofKafka("org.apache.kafka.tools." + tool, connected(arguments));
    assertThat(run.exitCode()).as(run.output() + run.errors()).isZero();
    return run.output();
  }

  private static List<String> connected(String... arguments) {
    return Stream.concat(
            Stream.of("--bootstrap-server", broker().bootstrapServers()), Stream.of(arguments))
        .toList();
  }

  private static String plan(String topic, String replicas) throws IOException {
    return Files.writeString(
            folder.resolve(topic + ".json"),
            "{\"version\":1,\"partitions\":[{\"topic\":\"%s\",\"partition\":0,\"replicas\":[%s]}]}"
                .formatted(topic, replicas))
        .toString();
  }

  private static void awaitCompletion(String topic, String plan) {
    String[] verify = {"--verify", "--reassignment-json-file", plan};
    String done = "Reassignment of partition " + topic + "-0 is completed.";
    Eventually.holds(
        () -> ours(ReassignPartitionsCommand::new, verify).contains(done),
        () -> ours(ReassignPartitionsCommand::new, verify));
  }

  @Test
  @Tag("long")
  void kafkasToolAndOursMoveAPartitionAndTellTheSame() throws IOException {
    try (OfficialAdmin admin = admin()) {
      admin.createAssignedTopic("moved", Map.of(0, List.of(1, 2)));
    }
    produce("moved", 0);
    String there = plan("moved", "3,2");
    assertThat(
            kafkas(
                REASSIGN, "--execute", "--reassignment-json-file", there, "--throttle", "10000000"))
        .contains("Successfully started partition reassignment for moved-0");
    produce("moved", RECORDS);
    awaitCompletion("moved", there);
    String[] verify = {"--verify", "--reassignment-json-file", there};
    assertThat(ours(ReassignPartitionsCommand::new, verify)).isEqualTo(kafkas(REASSIGN, verify));
    assertThat(ours(ReassignPartitionsCommand::new, "--list"))
        .isEqualTo(kafkas(REASSIGN, "--list"));

    String more = plan("moved", "1,2,3");
    ours(ReassignPartitionsCommand::new, "--execute", "--reassignment-json-file", more);
    awaitCompletion("moved", more);
    String[] elect = {"--election-type", "preferred", "--topic", "moved", "--partition", "0"};
    ours(LeaderElectionCommand::new, elect);
    try (OfficialAdmin admin = admin()) {
      // Brokers hear of an election after the controller has responded.
      Eventually.holds(
          () -> admin.describeTopic("moved").get(0).leader() == 1,
          () -> admin.describeTopic("moved"));
    }
    assertThat(ours(LeaderElectionCommand::new, elect))
        .isEqualTo(kafkas("LeaderElectionCommand", elect));
    assertThat(read("moved"))
        .isEqualTo(IntStream.range(0, 2 * RECORDS).mapToObj(i -> "value " + i).toList());
  }

  @Test
  void badPlansAreRefusedAndASlowOneIsCancelled() throws IOException {
    try (OfficialAdmin admin = admin();
        OfficialProducer producer = Clients.newest(broker()).producer()) {
      admin.createAssignedTopic("slow", Map.of(0, List.of(1, 2)));
      producer.send(Collections.nCopies(8, Outgoing.of("slow", 0, null, "x".repeat(600_000))));
    }
    assertThat(refusalOf(plan("slow", "1,,"))).contains("slow.json", "JSON");
    assertThat(refusalOf(plan("slow", "1,9"))).contains("Unknown broker id 9");
    assertThat(refusalOf(plan("slow", "1,1"))).contains("duplicate entries");
    assertThat(refusalOf(plan("absent", "1"))).contains("absent-0");

    String file = "--reassignment-json-file=" + plan("slow", "1,3");
    ours(ReassignPartitionsCommand::new, "--execute", file, "--throttle=1000");
    assertThat(ours(ReassignPartitionsCommand::new, "--list"))
        .contains("slow-0: replicas: 1,3,2. adding: 3. removing: 2.");
    assertThat(ours(TopicsCommand::new, "--describe", "--topic=slow"))
        .contains("ReplicationFactor: 2", "\tAdding Replicas: 3\tRemoving Replicas: 2\t");
    assertThat(ours(TopicsCommand::new, "--describe", "--under-replicated-partitions"))
        .doesNotContain("slow");
    assertThat(refusalOf(plan("slow", "2,3")))
        .contains("there is an existing partition assignment");
    assertThat(ours(ReassignPartitionsCommand::new, "--cancel", file))
        .contains("Successfully cancelled");

    String fewer = plan("slow", "2");
    ours(ReassignPartitionsCommand::new, "--execute", "--reassignment-json-file", fewer);
    awaitCompletion("slow", fewer);
    assertThat(read("slow")).hasSize(8);
  }

  @Test
  void throttlesAreClearedBesideAMoveThatHasNone() throws IOException {
    try (OfficialAdmin admin = admin();
        OfficialProducer producer = Clients.newest(broker()).producer()) {
      admin.createAssignedTopic("manual", Map.of(0, List.of(1)));
      admin.createAssignedTopic("other", Map.of(0, List.of(1)));
      producer.send(Collections.nCopies(8, Outgoing.of("other", 0, null, "x".repeat(600_000))));
    }
    String rate = "replica.move.max.bytes.per.second";
    ours(ConfigsCommand::new, "--alter", "--broker=3", "--add-config=" + rate + "=1000");
    Eventually.holds(
        () -> ours(ConfigsCommand::new, "--describe", "--broker=3").contains(rate), () -> rate);
    String other = "--reassignment-json-file=" + plan("other", "3");
    String manual = plan("manual", "2");
    try {
      ours(ReassignPartitionsCommand::new, "--execute", other);
      ours(
          ReassignPartitionsCommand::new,
          "--execute",
          "--additional",
          "--throttle=9000000",
          "--reassignment-json-file",
          manual);
      awaitCompletion("manual", manual);

      assertThat(ours(ReassignPartitionsCommand::new, "--list")).contains("other-0");
      Supplier<String> configs = () -> ours(ConfigsCommand::new, "--describe", "--topic=manual");
      Eventually.holds(() -> !configs.get().contains("throttled"), configs);
      assertThat(ours(ConfigsCommand::new, "--describe", "--topic=other"))
          .doesNotContain("throttled");
      assertThat(run(DoctorCommand::new).output())
          .contains("No partition is offline or under-replicated.");
    } finally {
      ours(ReassignPartitionsCommand::new, "--cancel", other);
      ours(ConfigsCommand::new, "--alter", "--broker=3", "--delete-config=" + rate);
    }
  }

  @Test
  void aBrokersOwnConfigIsChangedThroughAnother() {
    ours(
        ConfigsCommand::new,
        "--entity-type=brokers",
        "--entity-name=3",
        "--alter",
        "--add-config=log.retention.ms=99999999");
    Supplier<String> all = () -> ours(ConfigsCommand::new, "--entity-type=brokers", "--describe");
    Eventually.holds(
        () ->
            all.get()
                .matches(
                    "(?s).*broker 2 are:\\s+Dynamic.*broker 3 are:\\s+log.retention.ms=99999999.*"),
        all);
  }

  private static List<String> read(String topic) {
    List<String> values = new ArrayList<>();
    try (OfficialConsumer consumer = Clients.newest(broker()).consumer()) {
      consumer.assign(topic, 0);
      consumer.seekToBeginning(topic, 0);
      long end = consumer.endOffsets(topic, 0).get(0);
      while (consumer.position(topic, 0) < end) {
        consumer.poll(100).stream().map(Incoming::value).forEach(values::add);
      }
    }
    return values;
  }
}
