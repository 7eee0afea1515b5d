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
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** One accident on the nodes of one make: what was acknowledged, and what works afterwards. */
final class AccidentRun implements AutoCloseable {
  private static final int DEADLINE_SECONDS = Integer.getInteger("accident.deadline", 90);
  private static final int RECORD_BYTES = 1_000;

  final MixedCluster cluster;
  final Make make;

  /** Why each goal was missed. */
  final Map<String, String> missed = new LinkedHashMap<>();

  final List<String> report = new ArrayList<>();
  private final Map<String, BitSet> acknowledged = new HashMap<>();
  private final List<Path> mounts = new ArrayList<>();

  AccidentRun(Path folder, Make make, String... roles) {
    this.make = make;
    cluster = new MixedCluster(folder, roles).withFixedVoters();
    // Setting it would turn off the short session, which is ours by default.
    cluster.unset("broker.heartbeat.interval.ms");
    cluster.set("log.retention.check.interval.ms", "500").set("log.initial.task.delay.ms", "0");
  }

  Path data(int id) {
    return cluster.folder(id).resolve("data");
  }

  void mount(int id, int megabytes) throws IOException {
    String at = Files.createDirectories(data(id)).toString();
    List<String> mount = List.of("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "x", at);
    assumeTrue(Command.run("", mount).exitCode() == 0, "needs the right to mount a file system");
    mounts.add(data(id));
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

  /** One partition, which the first replica leads. */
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

  /** Each record holds its number, which is its offset as long as nothing fails. */
  void write(String topic, int count) throws Exception {
    BitSet known = acknowledged.computeIfAbsent(topic, _ -> new BitSet());
    int first = known.length();
    Map<String, Object> configs =
        Map.of(
            "bootstrap.servers",
            cluster.bootstrapServers(),
            "batch.size",
            500_000,
            "max.block.ms",
            20_000,
            "request.timeout.ms",
            10_000,
            "delivery.timeout.ms",
            30_000);
    List<Future<?>> sent = new ArrayList<>();
    try (var producer =
        new KafkaProducer<>(configs, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int number = first; number < first + count; number++) {
        byte[] value = ByteBuffer.allocate(RECORD_BYTES).putInt(number).array();
        sent.add(producer.send(new ProducerRecord<>(topic, 0, topic.getBytes(UTF_8), value)));
      }
    }
    for (Future<?> record : sent) {
      record.get();
    }
    known.set(first, first + count);
  }

  /** The operator has deleted these. */
  void giveUpBelow(String topic, int offset) {
    acknowledged.get(topic).clear(0, offset);
  }

  void assertInSync() throws Exception {
    assertThat(cluster.partitions()).allMatch(it -> it.isr().size() == it.replicas().size());
  }

  void expectRecords(String topic) {
    expect(
        "all records of " + topic, () -> assertThat(unread(topic)).as("missing records").isZero());
  }

  private int unread(String topic) {
    BitSet unread = (BitSet) acknowledged.get(topic).clone();
    Map<String, Object> configs =
        Map.of("bootstrap.servers", cluster.bootstrapServers(), "auto.offset.reset", "earliest");
    try (var consumer =
        new KafkaConsumer<>(configs, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.assign(List.of(new TopicPartition(topic, 0)));
      for (int idle = 0; idle < 5 && !unread.isEmpty(); ) {
        var records = consumer.poll(Duration.ofSeconds(1));
        records.forEach(it -> unread.clear(ByteBuffer.wrap(it.value()).getInt()));
        idle += records.isEmpty() ? 1 : 0;
      }
    }
    return unread.cardinality();
  }

  /** Notes whether a goal is reached, and when. After a missed one the others get a single try. */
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
    if (failure != null) {
      missed.put(goal, failure.toString());
    }
    long ms = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    report.add("%s: %s after %d ms".formatted(goal, failure == null ? "yes" : "NO", ms));
  }

  /** A consumer that is sent a corrupt batch gets no further. */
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
        Command.run("", List.of("umount", mount.toString()));
      }
    }
  }
}
