package io.barnabas.conformance.mixed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/**
 * One accident scenario on a Kafka or Barnabas cluster. Tracks the acknowledged records, and which
 * recovery goals are met.
 */
final class AccidentRun implements AutoCloseable {
  private static final int DEADLINE_SECONDS = Integer.getInteger("accident.deadline", 90);
  private static final int RECORD_BYTES = 1_000;

  final MixedCluster cluster;
  final Make make;

  /** Why each goal was missed. */
  final Map<String, String> missed = new LinkedHashMap<>();

  final List<String> report = new ArrayList<>();
  private final Map<String, Set<Integer>> acknowledged = new HashMap<>();
  private final Map<String, Integer> sentCounts = new HashMap<>();
  private final List<Path> mounts = new ArrayList<>();

  AccidentRun(Path folder, Make make, String... roles) {
    this.make = make;
    cluster = new MixedCluster(folder, roles).withFixedVoters();
    // An explicit heartbeat interval would disable Barnabas's short default broker session.
    cluster.unset("broker.heartbeat.interval.ms");
    cluster.set("log.retention.check.interval.ms", "500").set("log.initial.task.delay.ms", "0");
  }

  Path data(int id) {
    return cluster.folder(id).resolve("data");
  }

  void mount(int id, int megabytes) throws IOException {
    mount(data(id), "tmpfs", "size=" + megabytes + "m", "x");
  }

  private void mount(Path at, String type, String options, String source) throws IOException {
    Files.createDirectories(at);
    List<String> mount = List.of("mount", "-t", type, "-o", options, source, at.toString());
    assumeTrue(Command.run("", mount).exitCode() == 0, "needs the right to mount a file system");
    mounts.addFirst(at);
  }

  /**
   * Mounts a thin-provisioned ext4 at the node's {@code disk} folder, backed by its {@code pool}
   * folder.
   */
  Path mountThinVolume(int id) throws IOException {
    assumeInstalled("mkfs.ext4", "fsfreeze", "fstrim");
    Path pool = cluster.folder(id).resolve("pool");
    Path disk = cluster.folder(id).resolve("disk");
    mount(pool, "tmpfs", "size=520m", "x");
    shell(id, "truncate -s 512m pool/image");
    // With a journal, ext4 would turn read-only as soon as one of its metadata writes fails.
    shell(id, "mkfs.ext4 -q -b 4096 -O ^has_journal -E lazy_itable_init=0 pool/image");
    mount(disk, "ext4", "loop", pool.resolve("image").toString());
    return disk;
  }

  static void assumeInstalled(String... programs) throws IOException {
    for (String program : programs) {
      assumeTrue(Command.run("", List.of("which", program)).exitCode() == 0, "needs " + program);
    }
  }

  /** Runs a shell command in a node's folder. */
  void shell(int id, String command) throws IOException {
    Command ended =
        Command.run("", List.of("env", "-C", cluster.folder(id).toString(), "sh", "-ec", command));
    assertThat(ended.exitCode()).as(ended.toString()).isZero();
  }

  void begin(int... ids) throws IOException {
    for (int id : ids) {
      cluster.begin(id, make);
    }
  }

  void start(int... ids) throws IOException {
    for (int id : ids) {
      cluster.start(id, make);
    }
  }

  void stop(int... ids) throws IOException {
    for (int id : ids) {
      cluster.stop(id);
    }
  }

  /** Creates a topic with one partition, led by the first replica. */
  void create(String topic, Integer... replicas) {
    Map<String, String> configs =
        Map.of(
            "segment.bytes",
            "4194304",
            "file.delete.delay.ms",
            "0",
            "min.insync.replicas",
            Integer.toString(Math.min(2, replicas.length)));
    NewTopic wanted = new NewTopic(topic, Map.of(0, List.of(replicas))).configs(configs);
    cluster.await(
        () -> {
          if (!cluster.admin().listTopics().names().get().contains(topic)) {
            cluster.admin().createTopics(List.of(wanted)).all().get();
          }
          assertInSync();
        });
  }

  void configure(String topic, String name, String value) throws Exception {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    cluster.admin().incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
  }

  void write(String topic, int count) throws Exception {
    write(topic, count, _ -> topic);
  }

  void write(String topic, int count, IntFunction<String> keyOfNumber) throws Exception {
    List<Future<?>> sent = new ArrayList<>();
    try (var producer = producer(30_000, 500_000)) {
      for (int i = 0; i < count; i++) {
        sent.add(send(producer, topic, keyOfNumber));
      }
    }
    for (Future<?> record : sent) {
      record.get();
    }
  }

  KafkaProducer<byte[], byte[]> producer(int timeoutMs, int batchBytes) {
    Map<String, Object> configs =
        Map.of(
            "bootstrap.servers",
            cluster.bootstrapServers(),
            "batch.size",
            batchBytes,
            "max.block.ms",
            timeoutMs * 2 / 3,
            "request.timeout.ms",
            timeoutMs / 3,
            "delivery.timeout.ms",
            timeoutMs);
    return new KafkaProducer<>(configs, new ByteArraySerializer(), new ByteArraySerializer());
  }

  /**
   * Sends records and returns the last one's future. Acknowledged records are tracked, and must
   * survive.
   */
  Future<?> send(KafkaProducer<byte[], byte[]> producer, String topic, int count) {
    return Stream.generate(() -> send(producer, topic, _ -> topic)).limit(count).toList().getLast();
  }

  /** Each record holds its number, which is its offset as long as nothing fails. */
  private Future<RecordMetadata> send(
      KafkaProducer<byte[], byte[]> producer, String topic, IntFunction<String> keyOfNumber) {
    producer.partitionsFor(topic); // Fail once here, instead of blocking in every send.
    Set<Integer> known = acknowledged.computeIfAbsent(topic, _ -> ConcurrentHashMap.newKeySet());
    int number = sentCounts.merge(topic, 1, Integer::sum) - 1;
    byte[] value = ByteBuffer.allocate(RECORD_BYTES).putInt(number).array();
    return producer.send(
        new ProducerRecord<>(topic, 0, keyOfNumber.apply(number).getBytes(UTF_8), value),
        (_, failure) -> {
          if (failure == null) {
            known.add(number);
          }
        });
  }

  int acknowledged(String topic) {
    return acknowledged.get(topic).size();
  }

  /** Stops expecting records that the operator has deleted or that compaction may remove. */
  void giveUp(String topic, Predicate<Integer> numbers) {
    acknowledged.get(topic).removeIf(numbers);
  }

  void expectFullService(String topic) {
    expect("all in sync", this::assertInSync);
    expectRecords(topic);
    expect("writes", () -> write(topic, 1));
  }

  void assertInSync() throws Exception {
    assertThat(cluster.partitions()).allMatch(it -> it.isr().size() == it.replicas().size());
  }

  void expectRecords(String topic) {
    expect(
        "all records of " + topic, () -> assertThat(unread(topic)).as("missing records").isZero());
  }

  private int unread(String topic) {
    Set<Integer> unread = new HashSet<>(acknowledged.get(topic));
    Map<String, Object> configs =
        Map.of("bootstrap.servers", cluster.bootstrapServers(), "auto.offset.reset", "earliest");
    try (var consumer =
        new KafkaConsumer<>(configs, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.assign(List.of(new TopicPartition(topic, 0)));
      for (int idle = 0; idle < 5 && !unread.isEmpty(); ) {
        var records = consumer.poll(Duration.ofSeconds(1));
        records.forEach(it -> unread.remove(ByteBuffer.wrap(it.value()).getInt()));
        idle += records.isEmpty() ? 1 : 0;
      }
    }
    return unread.size();
  }

  /**
   * Retries the check, and records whether and when it passes. Once a goal is missed, later goals
   * get a single attempt.
   */
  void expect(String goal, ThrowingCallable check) {
    long startNs = System.nanoTime();
    long patienceNs = TimeUnit.SECONDS.toNanos(missed.isEmpty() ? DEADLINE_SECONDS : 0);
    Throwable failure = new AssertionError("every node has exited");
    while (cluster.hasLiveNode()
        && (failure = Assertions.catchThrowable(check)) != null
        && System.nanoTime() - startNs < patienceNs
        && !isCorruptRecord(failure)) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
    }
    note(goal, startNs, failure);
  }

  /** Records whether the check passes on the first attempt. */
  void expectAtOnce(String goal, ThrowingCallable check) {
    note(goal, System.nanoTime(), Assertions.catchThrowable(check));
  }

  private void note(String goal, long startNs, Throwable failure) {
    if (failure != null) {
      missed.put(goal, failure.toString());
    }
    long ms = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    report.add("%s: %s after %d ms".formatted(goal, failure == null ? "yes" : "NO", ms));
  }

  /** Retrying is pointless after this failure, since a consumer cannot get past a corrupt batch. */
  private static boolean isCorruptRecord(Throwable failure) {
    return failure.toString().contains("corrupt");
  }

  @Override
  public void close() throws IOException {
    try {
      cluster.close();
    } catch (AssertionError fault) {
      missed.put("no fatal fault", fault.toString());
    } finally {
      for (Path mount : mounts) {
        // Unmount lazily, because a loop device releases its image file shortly after being
        // unmounted.
        Command.run("", List.of("umount", "-l", mount.toString()));
      }
    }
  }
}
