package io.barnabas.conformance.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.console.ConsoleApi;
import io.barnabas.conformance.group.Eventually;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One node with default settings on a disk of 400 MB, written by Kafka's producer. */
@Tag("long")
@Timeout(240)
class SmallDiskTest {
  private static final int MB = 1 << 20;
  private static final int RECORDS_PER_MB = 2;

  @TempDir Path folder;
  private final int consolePort = Ports.free();
  private Path disk;
  private BrokerProcess process;
  private Admin admin;
  private KafkaProducer<byte[], byte[]> producer;

  private void start(Map<String, String> configs) throws IOException {
    disk = Files.createDirectory(folder.resolve("disk"));
    Command mount =
        Command.run("", List.of("mount", "-t", "tmpfs", "-o", "size=400m", "tmpfs", "" + disk));
    assumeTrue(mount.exitCode() == 0, "a small file system needs the right to mount one");
    BrokerSettings settings =
        BrokerSettings.in(folder.resolve("broker"))
            .forGroups()
            .with("log.dirs", disk.resolve("data").toString())
            .with("log.segment.bytes", "1073741824") // as in Kafka's sample file
            .with("console.port", "" + consolePort);
    for (var it : configs.entrySet()) {
      settings = settings.with(it.getKey(), it.getValue());
    }
    process = BrokerProcess.start(settings);
    String servers = process.broker().bootstrapServers();
    admin = Admin.create(Map.of("bootstrap.servers", servers));
    producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", servers, "retries", 0, "enable.idempotence", false),
            new ByteArraySerializer(),
            new ByteArraySerializer());
  }

  @AfterEach
  void stop() throws IOException {
    if (process != null) {
      producer.close(Duration.ZERO);
      admin.close();
      process.close();
    }
    Command.run("", List.of("umount", "--lazy", disk.toString()));
  }

  private void create(String topic, int partitions, Map<String, String> configs) throws Exception {
    admin
        .createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs)))
        .all()
        .get();
    Eventually.holds(() -> send(topic, 1), () -> topic + " takes no writes");
  }

  private boolean send(String topic, int bytes) {
    CompletableFuture<Boolean> isSent = new CompletableFuture<>();
    var _ =
        producer.send(
            new ProducerRecord<>(
                topic, ("" + System.nanoTime()).getBytes(StandardCharsets.UTF_8), new byte[bytes]),
            (_, failure) -> isSent.complete(failure == null));
    return isSent.join();
  }

  /** Returns false at the first refusal. */
  private boolean write(String topic, int megabytes) {
    for (int i = 0; i < megabytes * RECORDS_PER_MB; i++) {
      if (!send(topic, MB / RECORDS_PER_MB)) {
        return false;
      }
    }
    return true;
  }

  private long megabytesOf(String prefix) {
    return Stream.of(disk.resolve("data").toFile().listFiles((_, name) -> name.startsWith(prefix)))
            .flatMap(it -> Stream.of(it.listFiles()))
            .filter(it -> it.getName().contains(".log"))
            .mapToLong(File::length)
            .sum()
        / MB;
  }

  private long offset(String topic, OffsetSpec spec) {
    var partition = new TopicPartition(topic, 0);
    return admin
        .listOffsets(Map.of(partition, spec))
        .partitionResult(partition)
        .toCompletionStage()
        .toCompletableFuture()
        .join()
        .offset();
  }

  private void configure(String topic, String name, long value) throws Exception {
    var change = new AlterConfigOp(new ConfigEntry(name, "" + value), AlterConfigOp.OpType.SET);
    admin
        .incrementalAlterConfigs(
            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
        .all()
        .get();
  }

  private String doctor() throws IOException {
    return Tools.ofBarnabas(
            "io.barnabas.cli.front.BarnabasCommand",
            List.of("doctor", "--bootstrap-server", process.broker().bootstrapServers()))
        .toString();
  }

  private String page(String path) {
    return new ConsoleApi("http://127.0.0.1:" + consolePort).get(path);
  }

  @Test
  void aSizeLimitHoldsThroughABurst() throws Exception {
    start(Map.of("log.retention.bytes", "" + 50 * MB));
    create("plain", 1, Map.of());
    create("small", 1, Map.of("retention.bytes", "" + 20 * MB, "segment.bytes", "" + MB));

    assertThat(write("plain", 450)).isTrue();
    assertThat(write("small", 450)).isTrue();

    Eventually.holds(
        () -> megabytesOf("plain") <= 63 && megabytesOf("small") <= 25,
        () -> megabytesOf("plain") + " and " + megabytesOf("small"));
    assertThat(offset("plain", OffsetSpec.latest()) - offset("plain", OffsetSpec.earliest()))
        .isGreaterThanOrEqualTo(49 * RECORDS_PER_MB);
  }

  @Test
  void anAgeLimitHoldsWhileRecordsArrive() throws Exception {
    start(Map.of());
    create("brief", 1, Map.of("retention.ms", "2000"));

    Eventually.holds(
        () -> send("brief", 1) && offset("brief", OffsetSpec.earliest()) > 0,
        () -> "nothing has expired");
  }

  @Test
  void aMistypedLimitCanStillBeCorrected() throws Exception {
    start(Map.of());
    create("orders", 1, Map.of());
    write("orders", 10);

    configure("orders", "retention.bytes", 1);
    configure("orders", "retention.ms", 7);
    write("orders", 30);

    assertThat(offset("orders", OffsetSpec.earliest())).isZero();
  }

  @Test
  void aFloodIsRefusedAloneAndNamedAndALowerLimitEndsThat() throws Exception {
    start(Map.of());
    create("orders", 1, Map.of());
    create("chatty", 3, Map.of());
    assertThat(write("orders", 180)).isTrue();

    assertThat(write("chatty", 400)).isFalse();

    process.awaitWarning(Pattern.compile("topic chatty is filling it"));
    assertThat(write("orders", 2)).isTrue();
    assertThat(offset("orders", OffsetSpec.earliest())).isZero();
    assertThat(doctor())
        .contains("refused for the topics that fill it: chatty.", "largest topics are ");

    configure("chatty", "retention.bytes", 10 * MB);
    Eventually.holds(
        () -> write("chatty", 30), () -> "chatty has " + megabytesOf("chatty") + " MB");
    assertThat(offset("orders", OffsetSpec.earliest())).isZero();
  }

  @Test
  void theEndIsAnnouncedWithItsCause() throws Exception {
    start(Map.of());
    create("chatty", 1, Map.of());
    create("bounded", 1, Map.of("retention.bytes", "" + 5 * MB));

    while (!page("/api/alerts").contains("It will be full in about")) {
      assertThat(write("chatty", 1) && write("bounded", 1)).isTrue();
      LockSupport.parkNanos(Duration.ofMillis(250).toNanos());
    }

    assertThat(page("/api/overview")).contains("It is filled by: chatty");
    assertThat(page("/metrics")).contains("barnabas_logdirectory_secondsuntilfull");
    CompletableFuture<Boolean> load =
        CompletableFuture.supplyAsync(
            () -> {
              for (int i = 0; i < 20; i++) {
                write("chatty", 1);
                LockSupport.parkNanos(Duration.ofMillis(250).toNanos());
              }
              return true;
            });
    assertThat(doctor()).containsPattern("will be full in about .* It is filled by: chatty");
    load.join();
  }

  @Test
  void aNodeLimitTakesReadRecordsFirstAndSparesCompactedTopics() throws Exception {
    start(Map.of("log.retention.node.bytes", "" + 100 * MB));
    create("read", 1, Map.of());
    create("unread", 1, Map.of());
    create("small", 1, Map.of());
    create("table", 1, Map.of("cleanup.policy", "compact"));
    write("table", 20);
    write("small", 5);
    write("read", 20);
    write("unread", 40);
    long end = offset("read", OffsetSpec.latest());
    admin
        .alterConsumerGroupOffsets(
            "g",
            Map.of(
                new TopicPartition("read", 0), new OffsetAndMetadata(end),
                new TopicPartition("unread", 0), new OffsetAndMetadata(0)))
        .all()
        .get();

    assertThat(write("unread", 25)).isTrue();
    Eventually.holds(() -> offset("read", OffsetSpec.earliest()) > 0, () -> "nothing was taken");
    assertThat(offset("unread", OffsetSpec.earliest())).isZero();

    assertThat(write("unread", 400)).isTrue();
    Eventually.holds(() -> megabytesOf("unread") <= 75, () -> megabytesOf("unread"));
    assertThat(offset("small", OffsetSpec.earliest())).isZero();
    assertThat(offset("table", OffsetSpec.earliest())).isZero();
    process.awaitOutput(Pattern.compile("of read-0 .*which every group has read"));
    process.awaitOutput(Pattern.compile("of unread-0 .*may be unread"));
  }

  @Test
  void sparedTopicsAboveTheNodeLimitCostNoNewRecords() throws Exception {
    start(Map.of("log.retention.node.bytes", "" + 30 * MB));
    create("table", 1, Map.of("cleanup.policy", "compact"));
    create("pay", 1, Map.of());
    write("table", 35);
    write("pay", 1);

    process.awaitWarning(Pattern.compile("node size limit.*Raise the limit"));

    assertThat(offset("pay", OffsetSpec.earliest())).isZero();
  }
}
