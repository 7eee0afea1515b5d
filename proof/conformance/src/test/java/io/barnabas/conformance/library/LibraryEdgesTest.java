package io.barnabas.conformance.library;

import static io.barnabas.client.Handling.inKeyOrder;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.Barnabas;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Deletions;
import io.barnabas.client.Deserializer;
import io.barnabas.client.Handler;
import io.barnabas.client.Serializer;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.StartPosition;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.test.TestCluster;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Interrupted transactional calls, members that have left, and partitions without messages. */
@Timeout(60)
class LibraryEdgesTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration SHORT = Duration.ofMillis(20);
  private static final AtomicInteger TOPICS = new AtomicInteger();
  private static TestCluster cluster;

  private final String topic = "edge-" + TOPICS.incrementAndGet();
  private final TopicPartition first = new TopicPartition(topic, 0);
  private final List<Barnabas> clients = new ArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    cluster = GuardedCluster.start();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void createTopic() {
    cluster.createTopic(topic, 2);
  }

  @AfterEach
  void closeClients() {
    clients.forEach(Barnabas::close);
  }

  private Barnabas connect(String... settings) {
    clients.add(Barnabas.connect(new ClientProperties(GuardedCluster.settings(cluster, settings))));
    return clients.getLast();
  }

  private Producer<String, String> transactional() {
    return connect("transactional.id=" + topic).producer(Serializer.string(), Serializer.string());
  }

  private Consumer<String, String> consumer(String... settings) {
    return connect(settings).consumer(topic, Deserializer.string(), Deserializer.string());
  }

  private ProducerRecord<String, String> record(int partition, String value) {
    return new ProducerRecord<>(topic, partition, null, "k", value, List.of());
  }

  /** Interrupts a call. The newest client's event loop is blocked until the call has thrown. */
  private void interrupt(Runnable call) {
    CompletableFuture<Void> gate = new CompletableFuture<>();
    clients.getLast().cluster().loop().tell(gate::join);
    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(call::run).hasMessageContaining("interrupted");
    } finally {
      Thread.interrupted();
      gate.complete(null);
    }
  }

  @Test
  void an_interrupted_commit_is_not_cut_in_half_by_the_abort_that_follows() {
    var producer = transactional();
    producer.beginTransaction();
    producer.send(record(0, "withdrawal")).await();
    interrupt(
        () -> {
          producer.send(record(1, "deposit"));
          try {
            producer.commitTransaction();
          } finally {
            producer.abortTransaction();
          }
        });
    producer.inTransaction(() -> producer.send(record(1, "next")));
    assertThat(GuardedCluster.values(cluster, topic))
        .containsExactly("withdrawal", "deposit", "next");
  }

  @Test
  void an_abort_that_comes_too_late_says_so() {
    var producer = transactional();
    producer.beginTransaction();
    producer.send(record(0, "paid")).await();
    interrupt(producer::commitTransaction);
    assertThatThrownBy(producer::abortTransaction).hasMessageContaining("has been committed");
    producer.beginTransaction();
    producer.send(record(0, "taken back")).await();
    producer.abortTransaction();
    assertThat(GuardedCluster.values(cluster, topic)).containsExactly("paid");
  }

  @Test
  void interrupted_offsets_reach_neither_their_transaction_nor_the_next() {
    var reader = consumer();
    var producer = transactional();
    producer.beginTransaction();
    interrupt(
        () -> producer.addOffsets(topic, Committer.OUTSIDE, Map.of(first, CommittedOffset.at(7))));
    producer.abortTransaction();
    producer.inTransaction(() -> producer.send(record(0, "next")));
    assertThat(GuardedCluster.values(cluster, topic)).containsExactly("next");
    assertThat(reader.committed(Set.of(first))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"group.protocol=classic", "group.protocol=consumer"})
  void a_member_that_has_left_is_fenced_until_it_is_assigned_partitions(String protocol) {
    connect().send(topic, "k", "input");
    var gone = consumer(protocol, "enable.auto.commit=false");
    gone.subscribe(Set.of(topic));
    assertThat(gone.poll(LONG)).hasSize(1);
    var read = gone.positions();
    gone.unsubscribe();
    var producer = transactional();
    Runnable pay =
        () -> producer.inTransaction(() -> producer.addOffsets(topic, gone.committer(), read));
    assertThatThrownBy(pay::run).isInstanceOf(ServerErrorException.class);
    gone.assign(read.keySet());
    pay.run();
    assertThat(gone.committed(read.keySet())).containsOnlyKeys(read.keySet());
  }

  /** Runs {@code consume} until the group has committed this offset for the first partition. */
  private void consumeUpTo(long offset, String reset) throws Exception {
    Barnabas client = connect("auto.offset.reset=" + reset);
    var consuming =
        CompletableFuture.runAsync(
            () -> client.consume(topic, topic, String.class, _ -> {}, inKeyOrder()),
            Thread::startVirtualThread);
    awaitCommitted(offset, consumer("enable.auto.commit=false"));
    client.close();
    consuming.get();
  }

  private void awaitCommitted(long offset, Consumer<?, ?> idle) {
    while (idle.committed(Set.of(first)).getOrDefault(first, CommittedOffset.at(-1)).offset()
        != offset) {
      idle.poll(SHORT);
    }
  }

  @Test
  void consume_commits_past_markers_and_aborted_records() throws Exception {
    var producer = transactional();
    producer.inTransaction(() -> producer.send(record(0, "committed")));
    producer.beginTransaction();
    producer.send(record(0, "aborted")).await();
    producer.abortTransaction();
    consumeUpTo(4, "earliest");
  }

  /** Without this commit, a restarted consumer would skip the records that arrived in between. */
  @Test
  void consume_commits_where_it_began_before_any_message_has_come() throws Exception {
    consumeUpTo(0, "latest");
  }

  /** Offsets of a group without members expire unless they are committed again. */
  @Test
  void auto_commit_repeats_the_offset_of_an_idle_partition() {
    var idle = consumer("auto.commit.interval.ms=0");
    idle.assign(Set.of(first));
    awaitCommitted(0, idle);
    idle.commit();
    consumer().commit(Map.of(first, CommittedOffset.at(9)));
    awaitCommitted(0, idle);
  }

  @Test
  void a_deadline_may_be_for_ever() {
    Duration forever = ChronoUnit.FOREVER.getDuration();
    Barnabas client = connect();
    client.send(topic, "k", "v");
    client.consume(
        topic,
        topic,
        String.class,
        _ -> client.close(),
        inKeyOrder().deadline(forever).pause(forever));
    assertThat(consumer().committed(Set.of(first, new TopicPartition(topic, 1))).values())
        .contains(CommittedOffset.at(1));
  }

  @Test
  void a_forbidden_topic_ends_the_console_consumer() throws Exception {
    Command tool =
        Tools.ofBarnabas(
            "io.barnabas.cli.consumer.ConsoleConsumerCommand",
            "",
            List.of("--topic=forbidden", "--bootstrap-server=" + cluster.bootstrapServers()));
    assertThat(tool.exitCode()).isNotZero();
    assertThat(tool.errors()).contains("forbidden", "lacks the permission");
  }

  @Test
  void deletions_come_in_their_keys_order_and_only_to_who_asks() {
    UUID key = new UUID(1, 2);
    Barnabas sender = connect();
    sender.send(topic, key, "first");
    sender.send(topic, key, null);
    sender.send(topic, null, null);
    sender.send(topic, key, "last");
    List<Object> heard = new CopyOnWriteArrayList<>();
    Handler<String> untilLast =
        message -> {
          heard.add(message);
          if (message.equals("last")) {
            clients.getLast().close();
          }
        };
    AtomicInteger tries = new AtomicInteger();
    Deletions<UUID> failingOnce =
        Deletions.of(
            UUID.class,
            deleted -> {
              assertThat(tries.getAndIncrement()).isPositive();
              heard.add(deleted);
            });

    connect().consume(topic, topic, String.class, untilLast, failingOnce, inKeyOrder().retries(1));
    connect().consume(topic, topic + "-values", String.class, untilLast, inKeyOrder());

    assertThat(heard).containsExactly("first", key, "last", "first", "last");
  }

  @ParameterizedTest
  @ValueSource(strings = {"earliest", "latest"})
  void a_running_consumer_reads_a_recreated_topic_from_its_start(String reset) throws Exception {
    var consumer = consumer("auto.offset.reset=" + reset);
    consumer.assign(Set.of(first));
    consumer.seek(Set.of(first), new StartPosition.Earliest());
    fill("old", 3);
    assertThat(read(consumer, 3)).containsOnly("old");
    consumer.pause(Set.of(first));

    try (Admin admin = Admin.create(Map.copyOf(GuardedCluster.settings(cluster)))) {
      admin.deleteTopics(List.of(topic)).all().get();
    }
    cluster.createTopic(topic, 2);
    fill("new", 5);
    consumer.resume(Set.of(first));

    assertThat(read(consumer, 5)).hasSize(5).containsOnly("new");
  }

  private void fill(String value, int count) {
    try (var producer = connect().producer(Serializer.string(), Serializer.string())) {
      IntStream.range(0, count).forEach(_ -> producer.send(record(0, value)).await());
    }
  }

  /** Reads up to the given end offset. */
  private static List<String> read(Consumer<String, String> consumer, long endOffset) {
    List<String> values = new ArrayList<>();
    for (long next = 0; next < endOffset; ) {
      for (var record : consumer.poll(SHORT)) {
        values.add(record.value());
        next = record.offset() + 1;
      }
    }
    return values;
  }
}
