package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.backup.RestorePoint;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.streams.WordCounting;
import io.barnabas.environment.real.NioVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Recovers from accidents through restore points, with real nodes, Kafka Streams and the restore
 * command.
 */
@Tag("long")
@Timeout(900)
class DisasterTest {
  private static final String INPUT = "sentences";
  private static final String FIRST_RESTORE = "--brokers 1,2,3 --cluster-id AAAAAAAAAAEAAAAAAAAAAQ";
  private static final String SECOND_RESTORE =
      "--brokers 1,2,3 --cluster-id AAAAAAAAAAIAAAAAAAAAAg";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private String servers;

  @Test
  void aStreamsJobCountsExactlyAfterTheLossOfAllDisksAndAfterAMistypedRetention() throws Exception {
    try (ThreeNodes nodes = ThreeNodes.start(folder, configs())) {
      servers = nodes.broker(1).bootstrapServers();
      List<String> due;
      try (WordCounting job = countExactly("first", List.of())) {
        due = read(INPUT);
        awaitPoint();
        rehearseAndBeRefused(nodes.settingsOf(1));
        writeAcrossPoints(job);
        loseAllDisks(nodes);
      }
      restoreAll(nodes, FIRST_RESTORE);
      List<String> input = read(INPUT);
      assertThat(input).containsAll(due).hasSizeGreaterThan(due.size());

      String at;
      try (WordCounting job = countExactly("second", input)) {
        writeAcrossPoints(job);
        job.kill("second");
        job.write();
        input = read(INPUT);
        at = " --at " + awaitPoint();
        mistypeRetention(job.admin());
      }
      awaitPoint();
      restore(
          nodes.settingsOf(1),
          "--topic sentences --as before --bootstrap-server " + servers + at,
          0);
      assertThat(read("before")).isEqualTo(input);
      assertThat(read(INPUT)).isEmpty();

      loseAllDisks(nodes);
      restoreAll(nodes, SECOND_RESTORE + at);
      assertThat(read(INPUT)).isEqualTo(input);
      countExactly("third", input).close();
    }
  }

  @Test
  void emptyBrokersBesideASurvivingControllerGetTheirRecordsBack() throws Exception {
    try (ThreeBrokers cluster = ThreeBrokers.start(folder, 9_000, configs())) {
      servers = cluster.broker(1).bootstrapServers();
      var offsets = Map.of(new TopicPartition(INPUT, 0), new OffsetAndMetadata(7));
      String clusterId;
      try (WordCounting clients = new WordCounting(servers, folder, 3)) {
        clients.write();
        clients.admin().alterConsumerGroupOffsets("readers", offsets).all().get();
        clusterId = clients.admin().describeCluster().clusterId().get();
      }
      List<String> written = read(INPUT);
      awaitPoint();
      for (int id = 1; id <= 3; id++) {
        cluster.process(id).kill();
      }
      for (int id = 1; id <= 3; id++) {
        BrokerSettings node = cluster.settingsOf(id);
        new NioVolume().deleteRecursively(node.dataFolder());
        Command format =
            node.make()
                .storageTool(List.of("format", "--cluster-id=" + clusterId, "-c", fileOf(node)));
        assertThat(format.exitCode()).as("%s", format).isZero();
        cluster.restart(id);
      }
      for (int id = 1; id <= 3; id++) {
        cluster.process(id).awaitReady();
      }

      assertThat(read(INPUT)).hasSize(300).isEqualTo(written);
      try (WordCounting clients = new WordCounting(servers, folder, 3)) {
        assertThat(
                clients
                    .admin()
                    .listConsumerGroupOffsets("readers")
                    .partitionsToOffsetAndMetadata()
                    .get())
            .isEqualTo(offsets);
        clients.write();
      }
      awaitPoint();
      assertThat(restore(cluster.settingsOf(1), "--rehearse --without __consumer_offsets", 0))
          .contains("Read 600 records");
    }
  }

  private Map<String, String> configs() throws IOException {
    Map<String, String> all = new HashMap<>(WordCounting.BROKER_CONFIGS);
    all.put(
        "remote.storage.url", Files.createDirectories(folder.resolve("bucket")).toUri().toString());
    all.put("remote.backup.enable", "true");
    all.put("remote.backup.key", "A".repeat(43));
    all.put("remote.backup.max.lag.ms", "3000");
    all.put("log.retention.check.interval.ms", "500");
    all.put("auto.create.topics.enable", "false");
    return all;
  }

  /** Starts the job without local state, and checks its output from the first record on. */
  private WordCounting countExactly(String name, List<String> input) throws Exception {
    WordCounting job = new WordCounting(servers, folder, 3);
    try {
      job.expect(input);
      job.start(name, "repartition.purge.interval.ms=500");
      job.write();
      job.writeLast();
      job.awaitAllCounted();
      return job;
    } catch (Exception | AssertionError e) {
      job.close();
      throw e;
    }
  }

  private void rehearseAndBeRefused(BrokerSettings running) throws IOException {
    BrokerSettings spare = running.with("log.dirs", folder.resolve("spare").toString());
    Instant newest = newestPoint();
    assertThat(restore(spare, "--list", 0)).containsPattern(newest + " +complete +1");
    assertThat(restore(spare, "--rehearse", 0))
        .contains("-repartition-3: ", "-changelog-3: ", "Nothing was changed.")
        .containsPattern("Read \\d{4,} records");
    assertThat(restore(spare, FIRST_RESTORE, 1)).contains("is running and writes to this bucket");
    assertThat(folder.resolve("bucket/owner/2")).doesNotExist();
    assertThat(spare.dataFolder().resolve("meta.properties")).doesNotExist();
  }

  /** Writes continuously, so that restore points are taken while the job is busy. */
  private void writeAcrossPoints(WordCounting job) throws Exception {
    for (int point = 0; point < 2; point++) {
      Instant since = Instant.now();
      for (int round = 0; round < 500 && !newestPoint().isAfter(since); round++) {
        job.write();
      }
      awaitPointAfter(since);
    }
  }

  /**
   * Sets retention.ms to 7 and waits until the input is deleted, including records that the job has
   * not read.
   */
  private void mistypeRetention(Admin admin) throws Exception {
    var typo = new AlterConfigOp(new ConfigEntry("retention.ms", "7"), AlterConfigOp.OpType.SET);
    admin
        .incrementalAlterConfigs(
            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, INPUT), List.of(typo)))
        .all()
        .get();
    Eventually.holds(() -> read(INPUT).isEmpty(), () -> read(INPUT).size() + " records");
  }

  private static void loseAllDisks(ThreeNodes nodes) throws IOException {
    for (int id = 1; id <= 3; id++) {
      nodes.process(id).kill();
    }
    for (int id = 1; id <= 3; id++) {
      new NioVolume().deleteRecursively(nodes.dataFolder(id));
    }
  }

  private void restoreAll(ThreeNodes nodes, String options) throws IOException {
    for (int id = 1; id <= 3; id++) {
      restore(nodes.settingsOf(id), options, 0);
    }
    for (int id = 1; id <= 3; id++) {
      nodes.restart(id);
    }
    for (int id = 1; id <= 3; id++) {
      nodes.process(id).awaitReady();
    }
  }

  private String restore(BrokerSettings node, String options, int exitCode) throws IOException {
    Command ran =
        Tools.ofBarnabas(
            "io.barnabas.cli.front.BarnabasCommand",
            List.of(("restore -c " + fileOf(node) + " " + options).split(" ")));
    assertThat(ran.exitCode()).as("%s", ran).isEqualTo(exitCode);
    return ran.output() + ran.errors();
  }

  private String fileOf(BrokerSettings node) throws IOException {
    return Files.writeString(folder.resolve("tool.properties"), node.properties()).toString();
  }

  /** Waits for a complete restore point that covers all writes so far, and returns its time. */
  private Instant awaitPoint() {
    return awaitPointAfter(Instant.now());
  }

  private Instant awaitPointAfter(Instant time) {
    Eventually.holds(() -> newestPoint().isAfter(time), this::newestPoint);
    return newestPoint();
  }

  private Instant newestPoint() {
    return Stream.ofNullable(folder.resolve("bucket", RestorePoint.FOLDER).toFile().list())
        .flatMap(Stream::of)
        .flatMap(it -> RestorePoint.Name.of(RestorePoint.FOLDER + it, 0).stream())
        .filter(RestorePoint.Name::isComplete)
        .map(RestorePoint.Name::time)
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  /** Reads the values of the topic's four partitions, in partition order. */
  private List<String> read(String topic) {
    List<String> values = new ArrayList<>();
    try (var consumer =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                servers,
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                50,
                "max.poll.records",
                100_000),
            new StringDeserializer(),
            new StringDeserializer())) {
      for (int number = 0; number < 4; number++) {
        TopicPartition partition = new TopicPartition(topic, number);
        consumer.assign(List.of(partition));
        long end = consumer.endOffsets(List.of(partition)).get(partition);
        Eventually.holds(
            () -> {
              consumer.poll(Duration.ofMillis(100)).forEach(it -> values.add(it.value()));
              return consumer.position(partition) >= end;
            },
            () -> values.size() + " records");
      }
    }
    return values;
  }
}
