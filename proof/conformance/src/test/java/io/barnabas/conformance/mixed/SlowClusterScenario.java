package io.barnabas.conformance.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Line;
import io.barnabas.conformance.share.ShareClients;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Measures how our deliberate differences from Kafka affect kcat and the Java client. Three nodes
 * first have slow syncs, then a slow network. On the slow network, one node dies and restarts with
 * a corrupt segment.
 */
final class SlowClusterScenario {
  private static final int SYNC_MS = 300;
  private static final Duration ROUND_TRIP = Duration.ofMillis(1_200);

  /**
   * With a longer round trip, a restarting node times out connecting to the quorum, in Kafka too.
   */
  private static final Duration ROUND_TRIP_OF_RESTART = Duration.ofMillis(500);

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int RECORDS = 100;
  private static final String BULK = "bulk";

  private final AccidentRun run;
  private int groups;

  SlowClusterScenario(AccidentRun run) {
    this.run = run;
  }

  void happen() throws Exception {
    List<Line> lines = run.cluster.behindLines();
    run.cluster.set("share.coordinator.state.topic.num.partitions", "3");
    run.begin(1, 2, 3);
    for (String topic : List.of("healthy", "slow-disks", "slow-network", BULK)) {
      run.create(topic, 1, 2, 3);
      new ShareClients(run.cluster.bootstrapServers(), topic)
          .configure(run.cluster.admin(), Map.of());
    }
    run.write(BULK, 5_000);
    serve("healthy");

    List<Closeable> delays = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      delays.add(run.cluster.process(id).delaySyncs(SYNC_MS));
    }
    serve("slow-disks");
    for (Closeable delay : delays) {
      delay.close();
    }

    lines.forEach(line -> line.delayResponses(ROUND_TRIP));
    serve("slow-network");
    lines.forEach(line -> line.delayResponses(ROUND_TRIP_OF_RESTART));
    loseFollowingVoter();
  }

  /**
   * Runs each kind of client on the topic. Leader epoch changes are reported but not asserted,
   * since a busy machine can cause them at any time.
   */
  private void serve(String topic) throws Exception {
    int epoch = leaderEpoch(topic);
    run.expect(topic + ", kcat writes", () -> write(topic, "enable.idempotence=true"));
    run.expect(topic + ", kcat's transaction", () -> write(topic, "transactional.id=" + topic));
    run.expect(topic + ", kcat's group", () -> readAsKcatGroup(topic));
    run.expect(topic + ", consumer group", () -> readAsConsumerGroup(topic));
    run.expect(topic + ", share group", () -> readAsShareGroup(topic));
    run.report.add("%s, new leader epochs: %d".formatted(topic, leaderEpoch(topic) - epoch));
  }

  /**
   * Kills a voter that is not the active controller. On this slow network an election would time
   * out, in Kafka too.
   */
  private void loseFollowingVoter() throws Exception {
    int lost = run.cluster.activeController() == 1 ? 2 : 1;
    run.cluster.kill(lost);
    run.expect("kcat writes without a node", () -> write(BULK, "enable.idempotence=true"));
    run.shell(
        lost,
        "printf rot | dd of=data/bulk-0/00000000000000000000.log bs=1 seek=2000000 conv=notrunc");
    run.start(lost);
    run.expect("all in sync", run::assertInSync);
    run.expect(
        "kcat reads all",
        () ->
            assertThat(kcat("", "-C -e -X check.crcs=true -f %o\\n -t " + BULK).lines().count())
                .isGreaterThanOrEqualTo(5_000 + RECORDS));
  }

  private int leaderEpoch(String topic) throws Exception {
    TopicPartition partition = new TopicPartition(topic, 0);
    var ends = run.cluster.admin().listOffsets(Map.of(partition, OffsetSpec.latest()));
    return ends.partitionResult(partition).get().leaderEpoch().orElseThrow();
  }

  private void write(String topic, String setting) throws IOException {
    String lines =
        IntStream.range(0, RECORDS).mapToObj(it -> it + "\n").collect(Collectors.joining());
    kcat(lines, "-P -X %s -t %s".formatted(setting, topic));
  }

  private void readAsKcatGroup(String topic) throws IOException {
    String options =
        "-X auto.offset.reset=earliest -c %d -G group-%d %s"
            .formatted(2 * RECORDS, groups++, topic);
    assertThat(kcat("", options)).hasLineCount(2 * RECORDS);
  }

  private String kcat(String input, String options) throws IOException {
    String line = "kcat -m 30 -b %s %s".formatted(run.cluster.bootstrapServers(), options);
    Command ended = Command.run(input, List.of(line.split(" ")));
    assertThat(ended.exitCode()).as(ended.errors()).isZero();
    return ended.output();
  }

  private void readAsConsumerGroup(String topic) {
    Map<String, Object> configs =
        Map.of(
            "bootstrap.servers",
            run.cluster.bootstrapServers(),
            "group.protocol",
            "consumer",
            "group.id",
            "group-" + groups++,
            "auto.offset.reset",
            "earliest");
    try (var member =
        new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
      member.subscribe(List.of(topic));
      assertThat(member.poll(PATIENCE)).isNotEmpty();
      member.commitSync();
    }
  }

  private void readAsShareGroup(String topic) {
    try (var member = new ShareClients(run.cluster.bootstrapServers(), topic).member(Map.of())) {
      var records = member.poll(PATIENCE);
      assertThat(records).isNotEmpty();
      records.forEach(record -> member.acknowledge(record, AcknowledgeType.ACCEPT));
      assertThat(member.commitSync().values()).allSatisfy(it -> assertThat(it).isEmpty());
    }
  }
}
