package io.barnabas.conformance.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.cluster.ThreeNodes;
import io.barnabas.conformance.zookeeper.Ensemble;
import io.barnabas.conformance.zookeeper.OldKafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;

/**
 * The Kafka or Barnabas cluster at one end of a link. Node ids start at 1. Closing it kills the
 * nodes.
 */
final class Site implements AutoCloseable {
  private final List<BrokerSettings> nodes;
  private final @Nullable Ensemble zooKeeper;
  private final Map<Integer, BrokerProcess> processes = new ConcurrentHashMap<>();
  private final Admin admin;

  private Site(List<BrokerSettings> nodes, @Nullable Ensemble zooKeeper) throws IOException {
    this.nodes = nodes;
    this.zooKeeper = zooKeeper;
    for (int id = 1; id <= nodes.size(); id++) {
      start(id);
    }
    admin =
        Admin.create(
            Map.of(
                "bootstrap.servers",
                servers(),
                "request.timeout.ms",
                10_000,
                "metadata.max.age.ms",
                1_000));
  }

  static Site of(BrokerSettings node) throws IOException {
    return new Site(List.of(node), null);
  }

  static Site single(Path folder, Make make) throws IOException {
    return of(BrokerSettings.in(folder).madeBy(make));
  }

  static Site ofThree(Path folder, Make make) throws IOException {
    String clusterId = Uuid.randomUuid().toString();
    List<BrokerSettings> nodes = new ArrayList<>();
    for (BrokerSettings node : ThreeNodes.settingsIn(folder)) {
      Path file =
          Files.writeString(
              Files.createDirectories(node.folder()).resolve("broker.properties"),
              node.properties());
      Command format = make.storageTool(List.of("format", "-t", clusterId, "-c", file.toString()));
      assertThat(format.exitCode()).as("%s", format).isZero();
      nodes.add(node.madeBy(make));
    }
    return new Site(nodes, null);
  }

  static Site ofKafka21(Path folder, int brokers) throws IOException {
    return ofKafka21(folder, brokers, Map.of());
  }

  static Site ofKafka21(Path folder, int brokers, Map<String, String> more) throws IOException {
    Ensemble zooKeeper = Ensemble.of(folder, 1);
    List<BrokerSettings> nodes = new ArrayList<>();
    for (int id = 1; id <= brokers; id++) {
      nodes.add(
          BrokerSettings.in(folder.resolve("node-" + id))
              .madeBy(OldKafka.V2_1)
              .with("broker.id", "" + id)
              .with("zookeeper.connect", zooKeeper.address())
              .with("zookeeper.connection.timeout.ms", "60000"));
      more.forEach((name, value) -> nodes.add(nodes.removeLast().with(name, value)));
    }
    return new Site(nodes, zooKeeper);
  }

  /** Starts a node without waiting, so that both clusters of a link start in parallel. */
  void start(int id) throws IOException {
    String replicas = "" + nodes.size();
    String majority = "" + (nodes.size() / 2 + 1);
    processes.put(
        id,
        BrokerProcess.launch(
            nodes
                .get(id - 1)
                .forGroups()
                .with("console.port", "-1")
                .with("auto.create.topics.enable", "false")
                .with("log.cleaner.dedupe.buffer.size", "2097152")
                .with("default.replication.factor", replicas)
                .with("min.insync.replicas", majority)
                .with("offsets.topic.replication.factor", replicas)
                .with("transaction.state.log.num.partitions", "1")
                .with("transaction.state.log.replication.factor", replicas)
                .with("transaction.state.log.min.isr", majority)));
  }

  void kill(int id) throws IOException {
    BrokerProcess process = processes.remove(id);
    process.kill();
    Files.writeString(
        nodes.get(id - 1).folder().resolve("earlier-runs"),
        outputOf(process),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  /** Kills the leader of partition 0 once all replicas are in sync, and returns its id. */
  int killLeader(String topic) throws Exception {
    awaitInSync();
    int leader =
        admin
            .describeTopics(List.of(topic))
            .allTopicNames()
            .get()
            .get(topic)
            .partitions()
            .getFirst()
            .leader()
            .id();
    kill(leader);
    return leader;
  }

  void awaitInSync() {
    await(
        () -> {
          assertThat(admin.describeCluster().nodes().get()).hasSameSizeAs(nodes);
          Set<String> names =
              admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
          for (var topic : admin.describeTopics(names).allTopicNames().get().values()) {
            assertThat(topic.partitions())
                .as(topic.name())
                .allMatch(it -> it.leader() != null && it.isr().size() == nodes.size());
          }
        });
  }

  /** Waits until the assertions pass. Fails early if a node exits unexpectedly. */
  void await(ThrowingCallable assertions) {
    long endNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    for (Throwable failure; (failure = Assertions.catchThrowable(assertions)) != null; ) {
      if (System.nanoTime() > endNs
          || failure instanceof InterruptedException
          || !processes.values().stream().allMatch(BrokerProcess::isAlive)) {
        throw new AssertionError("Gave up waiting; see " + nodes.getFirst().folder(), failure);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
    }
  }

  SiteTopic create(String topic, int partitions) throws Exception {
    return create(topic, partitions, Map.of());
  }

  SiteTopic create(String topic, int partitions, Map<String, String> configs) throws Exception {
    awaitInSync();
    admin
        .createTopics(
            List.of(new NewTopic(topic, partitions, (short) nodes.size()).configs(configs)))
        .all()
        .get();
    await(() -> assertThat(topic(topic).read()).isEmpty());
    return topic(topic);
  }

  SiteTopic topic(String name) {
    return new SiteTopic(this, name);
  }

  Admin admin() {
    return admin;
  }

  Broker broker() {
    return processes.get(1).broker();
  }

  /**
   * Returns the addresses of all nodes, including stopped nodes, as a user's bootstrap.servers
   * would.
   */
  String servers() {
    return nodes.stream()
        .map(it -> it.configs().get("listeners").replaceFirst("PLAINTEXT://([^,]*).*", "$1"))
        .collect(Collectors.joining(","));
  }

  KafkaProducer<String, String> producer(Map<String, ?> more) {
    return new KafkaProducer<>(settings(more), new StringSerializer(), new StringSerializer());
  }

  KafkaConsumer<String, String> consumer(Map<String, ?> more) {
    return new KafkaConsumer<>(settings(more), new StringDeserializer(), new StringDeserializer());
  }

  private Map<String, Object> settings(Map<String, ?> more) {
    Map<String, Object> all =
        new HashMap<>(
            Map.of(
                "bootstrap.servers",
                servers(),
                "enable.auto.commit",
                false,
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed",
                "fetch.max.wait.ms",
                100,
                "transaction.timeout.ms",
                600_000));
    all.putAll(more);
    return all;
  }

  /** What the first node has logged since its last start. */
  String output() throws IOException {
    return outputOf(processes.get(1));
  }

  private static String outputOf(BrokerProcess process) throws IOException {
    return String.join("\n", process.stdout()) + "\n" + String.join("\n", process.stderr());
  }

  @Override
  public void close() throws IOException {
    try (zooKeeper) {
      admin.close(Duration.ZERO);
      for (BrokerProcess process : processes.values()) {
        process.kill();
      }
    }
  }
}
