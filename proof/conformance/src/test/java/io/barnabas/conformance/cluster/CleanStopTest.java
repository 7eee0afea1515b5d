package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stops real nodes, destroys their data, and restores it. The backup has its default lag. */
class CleanStopTest {
  private static final String NEW_CLUSTER = "AAAAAAAAAAEAAAAAAAAAAQ";
  private static final List<TopicPartition> PARTITIONS =
      Stream.of("orders", "unreplicated")
          .flatMap(topic -> IntStream.range(0, 3).mapToObj(it -> new TopicPartition(topic, it)))
          .toList();

  @TempDir Path folder;
  private final Map<String, String> backup = new HashMap<>();

  @BeforeEach
  void createBucket() throws IOException {
    backup.put(
        "remote.storage.url", Files.createDirectory(folder.resolve("bucket")).toUri().toString());
    backup.put("remote.backup.enable", "true");
    backup.put("remote.backup.key", "A".repeat(43));
  }

  @Test
  void aClusterThatIsStoppedAtOnceUnderLoadLosesNothing() throws Exception {
    stopAndRestore(true, 2);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"false,2", "false,1", "true,1"})
  void otherShutdownsOfAClusterLoseNothing(boolean isAtOnce, int minIsr) throws Exception {
    stopAndRestore(isAtOnce, minIsr);
  }

  private void stopAndRestore(boolean isAtOnce, int minIsr) throws Exception {
    backup.put("min.insync.replicas", "" + minIsr);
    backup.put("offsets.topic.replication.factor", "3");
    backup.put("transaction.state.log.replication.factor", "3");
    backup.put("transaction.state.log.min.isr", "" + minIsr);
    try (ThreeNodes nodes = ThreeNodes.start(folder, backup);
        Load load = new Load(nodes.broker(3).bootstrapServers(), (short) 3)) {
      load.awaitProgress();
      assertThat(barnabas(0, "backup", "--bootstrap-server", nodes.broker(2).bootstrapServers()))
          .contains("is complete");
      load.awaitProgress();
      for (int id = 1; isAtOnce && id <= 3; id++) {
        ProcessHandle.of(nodes.process(id).pid()).orElseThrow().destroy();
      }
      for (int id = 1; id <= 3; id++) {
        nodes.process(id).stop();
        assertThat(logOf(nodes.process(id))).contains("The backup is up to date");
      }
      assertRestored(load);
    }
  }

  @Test
  @Tag("long")
  void aSingleNodeLosesNothing() throws Exception {
    try (BrokerProcess node = BrokerProcess.start(single("old"));
        Load load = new Load(node.broker().bootstrapServers(), (short) 1)) {
      load.awaitProgress();
      node.stop();
      assertRestored(load);
    }
  }

  @Test
  @Tag("long")
  void aLostBucketIsReportedByTheCommandAndByTheShutdown() throws Exception {
    try (BrokerProcess node = BrokerProcess.start(single("old"))) {
      node.awaitReady();
      String servers = node.broker().bootstrapServers();
      barnabas(0, "backup", "--bootstrap-server", servers);
      Files.move(folder.resolve("bucket"), folder.resolve("away"));
      assertThat(barnabas(1, "backup", "--bootstrap-server", servers))
          .contains("no restore point was taken");
      node.stop();
      assertThat(logOf(node)).contains("The backup is NOT up to date");
    }
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "remote.backup.enable,false,lacks remote.backup.enable=true",
    "authorizer.class.name,org.apache.kafka.metadata.authorizer.StandardAuthorizer,lacks the permission ALTER"
  })
  void theCommandSaysWhyItIsRefused(String setting, String value, String cause) throws Exception {
    try (BrokerProcess node = BrokerProcess.start(single("old").with(setting, value))) {
      node.awaitReady();
      assertThat(barnabas(1, "backup", "--bootstrap-server", node.broker().bootstrapServers()))
          .contains(cause);
    }
  }

  private static String logOf(BrokerProcess node) throws IOException {
    return String.join("\n", node.stdout()) + String.join("\n", node.stderr());
  }

  private BrokerSettings single(String name) {
    BrokerSettings settings = BrokerSettings.in(folder.resolve(name));
    for (Map.Entry<String, String> it : backup.entrySet()) {
      settings = settings.with(it.getKey(), it.getValue());
    }
    return settings.forGroups();
  }

  private static String barnabas(int exitCode, String... arguments) throws IOException {
    Command ran = Tools.ofBarnabas("io.barnabas.cli.front.BarnabasCommand", List.of(arguments));
    assertThat(ran.exitCode()).as("%s", ran).isEqualTo(exitCode);
    return ran.output() + ran.errors();
  }

  private void assertRestored(Load load) throws Exception {
    load.close();
    BrokerSettings settings = single("restored");
    Path file = Files.writeString(folder.resolve("restore.properties"), settings.properties());
    // --take-over only skips the minute in which the command watches for the old cluster's writes.
    barnabas(0, "restore", "-c", file.toString(), "--cluster-id", NEW_CLUSTER, "--take-over");
    try (BrokerProcess node = BrokerProcess.start(settings);
        var consumer =
            new KafkaConsumer<>(
                Map.of(
                    "bootstrap.servers",
                    node.broker().bootstrapServers(),
                    "group.id",
                    "g",
                    "enable.auto.commit",
                    "false",
                    "isolation.level",
                    "read_committed"),
                new StringDeserializer(),
                new StringDeserializer())) {
      consumer.assign(PARTITIONS);
      consumer.seekToBeginning(PARTITIONS);
      Set<String> missing = new HashSet<>(load.acknowledged);
      Eventually.holds(
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(it -> missing.remove(it.value()));
            return missing.isEmpty();
          },
          () -> missing);
      OffsetAndMetadata offset =
          consumer.committed(Set.of(PARTITIONS.getFirst())).get(PARTITIONS.getFirst());
      assertThat(Integer.parseInt(offset.metadata())).isGreaterThanOrEqualTo(load.commits.get());
      node.kill();
    }
  }

  /** Writes records, transactions and group offsets until it is closed. */
  private static final class Load implements AutoCloseable {
    final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    final AtomicInteger commits = new AtomicInteger();
    private final AtomicInteger transactions = new AtomicInteger();
    private final AtomicInteger sent = new AtomicInteger();
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3);
    private final Admin admin;
    private final KafkaProducer<String, String> plain;
    private final KafkaProducer<String, String> transactional;

    Load(String servers, short replicas) throws Exception {
      admin = Admin.create(Map.of("bootstrap.servers", servers));
      admin
          .createTopics(
              List.of(
                  new NewTopic("orders", 3, replicas), new NewTopic("unreplicated", 3, (short) 1)))
          .all()
          .get();
      plain = producer(Map.of("bootstrap.servers", servers));
      transactional = producer(Map.of("bootstrap.servers", servers, "transactional.id", "t"));
      transactional.initTransactions();
      for (Runnable step : List.<Runnable>of(this::send, this::transact, this::commit)) {
        var _ = threads.scheduleWithFixedDelay(step, 0, 10, TimeUnit.MILLISECONDS);
      }
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> configs) {
      return new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer());
    }

    private void send() {
      TopicPartition to = PARTITIONS.get(sent.incrementAndGet() % PARTITIONS.size());
      String value = "record " + sent;
      var _ =
          plain.send(
              new ProducerRecord<>(to.topic(), to.partition(), "", value),
              (_, failure) -> {
                if (failure == null) {
                  acknowledged.add(value);
                }
              });
    }

    private void transact() {
      List<String> values = Stream.of("a", "b", "c").map(it -> it + transactions).toList();
      transactional.beginTransaction();
      for (int i = 0; i < values.size(); i++) {
        var _ = transactional.send(new ProducerRecord<>("orders", i, "", values.get(i)));
      }
      transactional.flush();
      transactional.commitTransaction();
      acknowledged.addAll(values);
      transactions.incrementAndGet();
    }

    private void commit() {
      var offset = new OffsetAndMetadata(0, "" + (commits.get() + 1));
      admin
          .alterConsumerGroupOffsets("g", Map.of(PARTITIONS.getFirst(), offset))
          .all()
          .toCompletionStage()
          .toCompletableFuture()
          .join();
      commits.incrementAndGet();
    }

    void awaitProgress() {
      for (AtomicInteger count : List.of(commits, transactions)) {
        int wanted = count.get() + 5;
        Eventually.holds(() -> count.get() >= wanted, () -> count);
      }
    }

    @Override
    public void close() {
      threads.shutdownNow();
      plain.close(Duration.ZERO);
      transactional.close(Duration.ZERO);
      admin.close(Duration.ZERO);
      threads.close();
    }
  }
}
