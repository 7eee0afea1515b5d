package io.barnabas.conformance.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Processes of Kafka Streams that count words in a streams group with {@code exactly_once_v2}, and
 * a reader of what they commit.
 */
public final class WordCounting implements AutoCloseable {
  public static final String GROUP = "words";

  /** Broker configs for short sessions and one standby replica. */
  public static final Map<String, String> BROKER_CONFIGS =
      Map.of(
          "group.streams.min.heartbeat.interval.ms", "500",
          "group.streams.heartbeat.interval.ms", "500",
          "group.streams.min.session.timeout.ms", "10000",
          "group.streams.session.timeout.ms", "10000",
          "group.streams.initial.rebalance.delay.ms", "0",
          "group.streams.num.standby.replicas", "1",
          "offsets.topic.num.partitions", "1",
          "transaction.state.log.num.partitions", "3");

  private static final int SENTENCES = 300;
  private static final long LIMIT_NS = TimeUnit.MINUTES.toNanos(3);

  private final String servers;
  private final Path folder;
  private final short replicas;
  private final Admin admin;
  private final KafkaConsumer<String, String> reader;

  /**
   * Shared by all writes, because after a rollback Kafka may give a new producer an id that is
   * already in use.
   */
  private final KafkaProducer<String, String> producer;

  private final Map<String, Process> counters = new TreeMap<>();
  private final Map<String, Integer> written = new TreeMap<>();
  private final Map<String, Integer> counted = new TreeMap<>();

  public WordCounting(String servers, Path folder, int replicas) throws Exception {
    this.servers = servers;
    this.folder = folder;
    this.replicas = (short) replicas;
    admin = Admin.create(Map.of("bootstrap.servers", servers));
    await(() -> admin.describeCluster().nodes().get().size() == replicas);
    if (!admin.listTopics().names().get().contains("sentences")) {
      admin
          .createTopics(
              List.of(
                  new NewTopic("sentences", 4, this.replicas),
                  new NewTopic("counts", 1, this.replicas)))
          .all()
          .get();
    }
    reader =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                servers,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest"),
            new StringDeserializer(),
            new StringDeserializer());
    producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer());
    reader.assign(List.of(new TopicPartition("counts", 0)));
  }

  public Admin admin() {
    return admin;
  }

  public void start(String name, String... settings) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(
        List.of("-cp", "target/kafka-streams/*", "src/test/resources/streams/WordCount.java"));
    command.addAll(
        List.of(servers, GROUP, "sentences", "counts", folder.resolve("state-" + name).toString()));
    command.addAll(
        List.of(
            "group.protocol=streams",
            "client.id=" + name,
            "replication.factor=" + replicas,
            "transaction.timeout.ms=10000"));
    command.addAll(List.of(settings));
    counters.put(
        name,
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("counter-" + name).toFile())
            .start());
  }

  public void kill(String name) {
    Objects.requireNonNull(counters.remove(name)).destroyForcibly().onExit().join();
  }

  public void write() throws Exception {

    List<Future<?>> sent = new ArrayList<>();
    for (int i = 0; i < SENTENCES; i++) {
      List<String> words = List.of("all", "third" + i % 3, "seventh" + i % 7);
      words.forEach(word -> written.merge(word, 1, Integer::sum));
      sent.add(
          producer.send(new ProducerRecord<>("sentences", i % 4, null, String.join(" ", words))));
    }
    for (var one : sent) {
      one.get();
    }
  }

  /** Adds input that is already in the topic, as after a restore, to the expected counts. */
  public void expect(List<String> sentences) {
    sentences.stream()
        .flatMap(it -> Stream.of(it.split(" ")))
        .forEach(word -> written.merge(word, 1, Integer::sum));
  }

  /**
   * Sends new words to all partitions as end markers. Once they are counted, any duplicates have
   * appeared too.
   */
  public void writeLast() throws Exception {
    String sentence =
        IntStream.range(0, 32)
            .mapToObj(it -> "last" + (written.size() + it))
            .collect(Collectors.joining(" "));
    for (int partition = 0; partition < 4; partition++) {
      expect(List.of(sentence));
      producer.send(new ProducerRecord<>("sentences", partition, null, sentence)).get();
    }
  }

  /** Waits for all counts, and asserts that each word's counts arrive as 1, 2, 3 and so on. */
  public void awaitAllCounted() throws Exception {
    await(
        () -> {
          reader
              .poll(Duration.ofMillis(100))
              .forEach(
                  it ->
                      assertThat(Integer.parseInt(it.value()))
                          .as(it.key())
                          .isEqualTo(counted.merge(it.key(), 1, Integer::sum)));
          return counted.equals(written);
        });
  }

  public StreamsGroupDescription describe() throws Exception {
    return admin.describeStreamsGroups(List.of(GROUP)).describedGroups().get(GROUP).get();
  }

  /**
   * Waits until the running processes own all 8 tasks, plus a standby for each of the 4 stateful
   * tasks.
   */
  public StreamsGroupDescription awaitStable(int members) throws Exception {
    StreamsGroupDescription[] seen = new StreamsGroupDescription[1];
    await(
        () -> {
          seen[0] = describe();
          return seen[0].groupState() == GroupState.STABLE && seen[0].members().size() == members;
        });
    var assignments = seen[0].members().stream().map(it -> it.assignment()).toList();
    assertThat(
            assignments.stream()
                .flatMap(it -> it.activeTasks().stream())
                .flatMap(it -> it.partitions().stream()))
        .hasSize(8);
    assertThat(
            assignments.stream()
                .flatMap(it -> it.standbyTasks().stream())
                .flatMap(it -> it.partitions().stream()))
        .hasSize(counters.size() > 1 ? 4 : 0);
    return seen[0];
  }

  private void await(Callable<Boolean> condition) throws Exception {
    long startNs = System.nanoTime();
    ExecutionException last = null;
    while (System.nanoTime() - startNs < LIMIT_NS
        && counters.values().stream().allMatch(Process::isAlive)) {
      try {
        if (condition.call()) {
          return;
        }
      } catch (ExecutionException e) {
        last = e;
      }
      LockSupport.parkNanos(50_000_000);
    }
    StringBuilder output = new StringBuilder("Counted " + counted + " of " + written + "\n");
    for (String name : counters.keySet()) {
      output.append(Files.readString(folder.resolve("counter-" + name)));
    }
    throw new AssertionError(output.toString(), last);
  }

  @Override
  public void close() {
    List.copyOf(counters.keySet()).forEach(this::kill);
    reader.close();
    producer.close(Duration.ZERO);
    admin.close(Duration.ZERO);
  }
}
