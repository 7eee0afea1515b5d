package io.barnabas.conformance.durability;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Folders;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Plays an operator's slips with real processes and Kafka's Java clients at their defaults. Each
 * returns what is left. Closing ends the processes.
 */
final class Slips implements AutoCloseable {
  static final String REFUSED = "refuses to start";

  private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
  private static final Path FAKETIME =
      Path.of(
          "/usr/lib",
          System.getProperty("os.arch").replace("amd64", "x86_64") + "-linux-gnu",
          "faketime/libfaketimeMT.so.1");
  private static final String VALUE = "an order";
  private static final long MONTH_MS = Duration.ofDays(30).toMillis();

  private final Make make;
  private final Path folder;
  private final String voter = "127.0.0.1:" + Ports.free();
  private final Map<BrokerSettings, BrokerProcess> running = new LinkedHashMap<>();
  private final Set<String> servers = new LinkedHashSet<>();
  private List<String> launcher = List.of();

  Slips(Make make, Path folder) {
    this.make = make;
    this.folder = folder;
  }

  String oneOfThreeBrokersIsLost() throws Exception {
    List<BrokerSettings> brokers = cluster(3);
    admin(
        it ->
            it.createTopics(
                    List.of(new NewTopic(PARTITION.topic(), Optional.of(1), Optional.empty())))
                .all());
    int written = write(300, null);
    kill(brokers.get(partition().leader().id() - 1));
    return read(null) + " of " + written;
  }

  String theLastOfThreeReplicasLosesItsDisk() throws Exception {
    List<BrokerSettings> brokers = cluster(3);
    create(Map.of(), 1, 2, 3);
    int written = write(100, null);
    stop(brokers.get(1));
    stop(brokers.get(2));
    written += write(100, null);
    kill(brokers.get(0));
    Folders.delete(brokers.get(0).dataFolder());
    for (BrokerSettings broker : brokers.reversed()) {
      start(broker);
    }
    return read(null) + " of " + written;
  }

  String replicasAreAddedUnderAMinimumOfTwo() throws Exception {
    List<BrokerSettings> brokers = cluster(3);
    create(Map.of("min.insync.replicas", "2"), 1);
    stop(brokers.get(1)); // so the copy never ends
    stop(brokers.get(2));
    admin(
        it ->
            it.alterPartitionReassignments(
                    Map.of(PARTITION, Optional.of(new NewPartitionReassignment(List.of(1, 2, 3)))))
                .all());
    return write(100, null) + " of 100 accepted";
  }

  String theRetentionIsLeftOut() throws Exception {
    BrokerSettings plain = single();
    BrokerSettings yearly = plain.with("log.retention.hours", "8760");
    startOnOwnClock(yearly, "-30d");
    create(Map.of(), 1);
    int written = write(100, System.currentTimeMillis() - MONTH_MS);
    stop(yearly);
    Files.writeString(clockFile(), "+0");
    trustClock(plain);
    start(plain);
    awaitRetentionCheck();
    return read(null) + " of " + written;
  }

  String theSecuritySettingsAreLeftOut() throws Exception {
    BrokerSettings plain = single();
    BrokerSettings secured =
        plain
            .with("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
            .with("sasl.enabled.mechanisms", "PLAIN")
            .with("sasl.mechanism.inter.broker.protocol", "PLAIN")
            .with(
                "listener.name.plaintext.plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"a\" password=\"b\" user_a=\"b\";");
    start(secured);
    stop(secured);
    return tryStart(plain) ? "serves without a login" : REFUSED;
  }

  String aCloneTakesTheIdOfItsOriginal() throws Exception {
    BrokerSettings original = cluster(1).getFirst();
    create(Map.of(), 1);
    int written = write(100, null);
    stop(original);
    BrokerSettings clone = broker(1, "clone");
    Command.run("", List.of("cp", "-a", original.folder().toString(), clone.folder().toString()));
    start(original);
    written += write(100, null);
    stop(original);
    if (!tryStart(clone)) {
      start(original);
    }
    written += write(50, null);
    return read(null) + " of " + written;
  }

  String theCheckpointOfADeletionIsLost() throws Exception {
    BrokerSettings broker = single();
    start(broker);
    create(Map.of(), 1);
    write(100, null);
    admin(it -> it.deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(60))).all());
    kill(broker);
    Files.deleteIfExists(broker.dataFolder().resolve("log-start-offset-checkpoint"));
    start(broker);
    return read(null) - 40 + " of 60 return";
  }

  String recordsAreStampedInSeconds() throws Exception {
    start(single());
    create(Map.of(), 1);
    int written = write(100, System.currentTimeMillis() / 1_000);
    awaitRetentionCheck();
    return read(null) + " of " + written;
  }

  String theClockIsAMonthAheadForAWhile() throws Exception {
    startOnOwnClock(single(), "+0");
    create(Map.of(), 1);
    int written = write(100, null);
    Files.writeString(clockFile(), "+30d");
    awaitRetentionCheck();
    Files.writeString(clockFile(), "+0");
    return read(null) + " of " + written;
  }

  String aGroupPausesForEightDays() throws Exception {
    BrokerSettings broker = single().with("offsets.retention.check.interval.ms", "500");
    startOnOwnClock(broker, "+0");
    create(Map.of("retention.ms", "" + MONTH_MS), 1);
    write(10, null);
    admin(
        it ->
            it.alterConsumerGroupOffsets("billing", Map.of(PARTITION, new OffsetAndMetadata(10)))
                .all());
    int written = write(100, null);
    stop(broker);
    Files.writeString(clockFile(), "+8d");
    trustClock(broker);
    start(broker);
    awaitRetentionCheck();
    return read("billing") + " of " + written;
  }

  String partitionsAreAddedWhileAGroupIsStopped() throws Exception {
    start(single());
    create(Map.of(), 1);
    write(10, null);
    readWithKcat("-o", "beginning");
    admin(it -> it.createPartitions(Map.of(PARTITION.topic(), NewPartitions.increaseTo(2))).all());
    int written = write(new TopicPartition(PARTITION.topic(), 1), 100, null);
    return readWithKcat() + " of " + written;
  }

  String anUncleanElectionPassesOverTheLeader() throws Exception {
    List<BrokerSettings> brokers = cluster(2);
    create(Map.of("unclean.leader.election.enable", "true"), 1, 2);
    stop(brokers.get(1));
    int written = write(100, null);
    kill(brokers.get(0));
    start(brokers.get(1));
    Eventually.holds(() -> inSync().equals(List.of(2)), this::inSync);
    start(brokers.get(0));
    Eventually.holds(() -> inSync().size() == 2, this::inSync);
    stop(brokers.get(0));
    long kept = 0;
    try (Stream<Path> files = Files.walk(brokers.get(0).dataFolder())) {
      for (Path file : files.filter(it -> it.toString().endsWith(".log")).toList()) {
        kept +=
            Pattern.compile(VALUE).matcher(Files.readString(file, ISO_8859_1)).results().count();
      }
    }
    return kept + " of " + written + " are still on its disk";
  }

  String anOnlyReplicaIsLost() throws Exception {
    BrokerSettings broker = single();
    start(broker);
    create(Map.of(), 1);
    write(100, null);
    admin(
        it ->
            it.alterConsumerGroupOffsets("billing", Map.of(PARTITION, new OffsetAndMetadata(100)))
                .all());
    stop(broker);
    Folders.delete(broker.dataFolder().resolve(PARTITION.toString()));
    start(broker);
    int written = write(150, null);
    return readWithKcat() + " of " + written;
  }

  /** Reads as a member of the group. */
  private long readWithKcat(String... options) throws Exception {
    List<String> command =
        new ArrayList<>(List.of("kcat", "-q", "-e", "-b", String.join(",", servers)));
    command.addAll(List.of(options));
    command.addAll(List.of("-G", "billing", PARTITION.topic()));
    return Command.run("", command).output().lines().filter(VALUE::equals).count();
  }

  /** Stands in for a broker that has run all the while, so that its clock has not leapt. */
  private static void trustClock(BrokerSettings broker) throws IOException {
    Path record = broker.dataFolder().resolve("last-run.properties");
    if (Files.exists(record)) {
      Files.writeString(record, Files.readString(record).replaceFirst("time.ms=\\d+", "time.ms=0"));
    }
  }

  private BrokerSettings single() {
    return BrokerSettings.in(folder.resolve("single"))
        .madeBy(make)
        .forGroups()
        .with("log.retention.check.interval.ms", "500")
        .with("log.initial.task.delay.ms", "0");
  }

  private List<BrokerSettings> cluster(int size) throws Exception {
    BrokerSettings controller =
        member(100, "controller", "controller").with("listeners", "CONTROLLER://" + voter);
    running.put(controller, BrokerProcess.start(controller));
    List<BrokerSettings> brokers =
        IntStream.rangeClosed(1, size).mapToObj(id -> broker(id, "broker-" + id)).toList();
    for (BrokerSettings broker : brokers) {
      start(broker);
    }
    return brokers;
  }

  private BrokerSettings broker(int id, String name) {
    return member(id, name, "broker");
  }

  private BrokerSettings member(int id, String name, String role) {
    return BrokerSettings.in(folder.resolve(name))
        .madeBy(make)
        .with("node.id", "" + id)
        .with("process.roles", role)
        .with("controller.listener.names", "CONTROLLER")
        .with("controller.quorum.voters", "100@" + voter);
  }

  private Path clockFile() {
    return folder.resolve("clock");
  }

  /** From now on, brokers have a wall clock of their own, which the file sets. */
  private void startOnOwnClock(BrokerSettings broker, String offset) throws Exception {
    assumeTrue(Files.exists(FAKETIME), "libfaketime is not installed");
    Files.writeString(clockFile(), offset);
    launcher =
        List.of(
            "env",
            "LD_PRELOAD=" + FAKETIME,
            "FAKETIME_TIMESTAMP_FILE=" + clockFile(),
            "FAKETIME_CACHE_DURATION=1",
            "FAKETIME_DONT_FAKE_MONOTONIC=1",
            "FAKETIME_FORCE_MONOTONIC_FIX=0",
            "NO_FAKE_STAT=1");
    start(broker);
  }

  private void start(BrokerSettings broker) throws Exception {
    assertThat(tryStart(broker)).as("%s", running.get(broker).stderr()).isTrue();
  }

  /** Returns once it serves, or has ended. */
  private boolean tryStart(BrokerSettings settings) throws IOException {
    BrokerProcess process = BrokerProcess.launch(launcher, settings);
    running.put(settings, process);
    Eventually.holds(() -> !process.isAlive() || responds(process.broker()), () -> settings);
    servers.add(process.broker().bootstrapServers());
    return process.isAlive();
  }

  /** ApiVersions needs no login, and is answered only once the broker serves. */
  private static boolean responds(Broker broker) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), broker.address().getPort())) {
      socket.setSoTimeout(5_000);
      socket.getOutputStream().write(new byte[] {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, 0, 0});
      return socket.getInputStream().read() >= 0;
    } catch (IOException notYet) {
      return false;
    }
  }

  private void stop(BrokerSettings broker) throws IOException {
    running.get(broker).stop();
  }

  private void kill(BrokerSettings broker) throws IOException {
    running.get(broker).kill();
  }

  private Map<String, Object> client(Object... more) {
    Map<String, Object> settings =
        new HashMap<>(Map.of("bootstrap.servers", String.join(",", servers)));
    for (int i = 0; i < more.length; i += 2) {
      settings.put((String) more[i], more[i + 1]);
    }
    return settings;
  }

  private <T> T admin(Function<Admin, Future<T>> call) throws Exception {
    try (Admin admin = Admin.create(client())) {
      return call.apply(admin).get();
    }
  }

  private void create(Map<String, String> configs, Integer... replicas) throws Exception {
    var topic = new NewTopic(PARTITION.topic(), Map.of(0, List.of(replicas))).configs(configs);
    admin(it -> it.createTopics(List.of(topic)).all());
  }

  private TopicPartitionInfo partition() throws Exception {
    return admin(it -> it.describeTopics(List.of(PARTITION.topic())).allTopicNames())
        .get(PARTITION.topic())
        .partitions()
        .getFirst();
  }

  private List<Integer> inSync() {
    try {
      return partition().isr().stream().map(it -> it.id()).toList();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /** Retention has run once it has deleted the record of a topic that keeps nothing. */
  private void awaitRetentionCheck() throws Exception {
    for (String name : List.of("first-canary", "second-canary")) {
      var canary =
          new NewTopic(name, 1, (short) 1)
              .configs(Map.of("retention.ms", "1500", "message.timestamp.type", "LogAppendTime"));
      admin(it -> it.createTopics(List.of(canary)).all());
      assertThat(write(new TopicPartition(name, 0), 1, null)).isOne();
      try (var consumer =
          new KafkaConsumer<>(client(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
        var partitions = List.of(new TopicPartition(name, 0));
        Eventually.holds(() -> consumer.beginningOffsets(partitions).containsValue(1L), () -> name);
      }
    }
  }

  private int write(int count, Long timestampMs) {
    return write(PARTITION, count, timestampMs);
  }

  /** Returns how many were acknowledged within ten seconds. */
  private int write(TopicPartition to, int count, Long timestampMs) {
    AtomicInteger acknowledged = new AtomicInteger();
    var producer =
        new KafkaProducer<>(client(), new ByteArraySerializer(), new ByteArraySerializer());
    for (int i = 0; i < count; i++) {
      var _ =
          producer.send(
              new ProducerRecord<>(
                  to.topic(), to.partition(), timestampMs, null, VALUE.getBytes(ISO_8859_1)),
              (_, failure) -> acknowledged.addAndGet(failure == null ? 1 : 0));
    }
    producer.close(Duration.ofSeconds(10));
    return acknowledged.get();
  }

  /** Reads from the group's offset, or else from the start. Gives up on a partition after 30 s. */
  private int read(String group) {
    var settings =
        group == null ? client("auto.offset.reset", "earliest") : client("group.id", group);
    int count = 0;
    try (var consumer =
        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.assign(List.of(PARTITION));
      for (int polls = 0; polls < 60 && consumer.currentLag(PARTITION).orElse(1) > 0; polls++) {
        count += consumer.poll(Duration.ofMillis(500)).count();
      }
    }
    return count;
  }

  @Override
  public void close() throws IOException {
    for (BrokerProcess process : running.values()) {
      process.kill();
    }
  }
}
