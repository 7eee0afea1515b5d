package io.barnabas.conformance.library;

import static io.barnabas.client.Handling.inKeyOrder;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.barnabas.client.Barnabas;
import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Deserializer;
import io.barnabas.client.Handler;
import io.barnabas.client.Handling;
import io.barnabas.client.Serializer;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.StartPosition;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.network.ConnectionException;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.client.produce.Sent;
import io.barnabas.test.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the client library's failure handling. */
class LibraryFailuresTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration SHORT = Duration.ofMillis(20);
  private static final AtomicInteger TOPICS = new AtomicInteger();
  private static TestCluster cluster;

  private final String topic = "failing-" + TOPICS.incrementAndGet();
  private final TopicPartition first = new TopicPartition(topic, 0);
  private final TopicPartition second = new TopicPartition(topic, 1);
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
    cluster.createTopic(topic, 2, Map.of("max.message.bytes", "10000"));
  }

  @AfterEach
  void closeClients() {
    clients.forEach(Barnabas::close);
  }

  private Barnabas connect(String... settings) {
    clients.add(Barnabas.connect(new ClientProperties(GuardedCluster.settings(cluster, settings))));
    return clients.getLast();
  }

  private Producer<String, String> producer(String... settings) {
    return connect(settings).producer(Serializer.string(), Serializer.string());
  }

  private Consumer<String, String> consumer(String... settings) {
    return connect(settings).consumer(topic, Deserializer.string(), Deserializer.string());
  }

  private ProducerRecord<String, String> record(int partition, String key, Object value) {
    return new ProducerRecord<>(topic, partition, null, key, value.toString(), List.of());
  }

  private CompletableFuture<Void> consume(Barnabas client, Handler<String> handler, Handling how) {
    return CompletableFuture.runAsync(
        () -> client.consume(topic, topic, String.class, handler, how), Thread::startVirtualThread);
  }

  @Test
  void any_failed_send_fails_its_transaction_and_no_later_one() {
    var producer = producer("transactional.id=" + topic);
    for (ProducerRecord<String, String> bad :
        List.<ProducerRecord<String, String>>of(
            new ProducerRecord<>("forbidden", "v"),
            new ProducerRecord<>("no name!", "v"),
            record(7, "k", "v"),
            record(0, "k", "v".repeat(20_000)),
            record(0, "k", "v".repeat(2 << 20)))) {
      producer.beginTransaction();
      producer.send(record(0, "k", "half")).await();
      assertThatThrownBy(() -> producer.send(bad).await()).isInstanceOf(ClientException.class);
      assertThatThrownBy(producer::commitTransaction).hasMessageContaining("can only be aborted");
      producer.abortTransaction();
    }
    producer.inTransaction(() -> producer.send(record(0, "k", "whole")));
    assertThat(GuardedCluster.values(cluster, topic)).containsExactly("whole");
  }

  @ParameterizedTest
  @CsvSource({
    "group.protocol=classic, max.poll.interval.ms",
    "group.protocol=consumer, max.poll.interval.ms",
    "group.protocol=classic, rebalance.timeout.ms",
    "group.protocol=consumer, rebalance.timeout.ms",
    "partition.assignment.strategy=cooperative-sticky, rebalance.timeout.ms",
    "group.instance.id=static, max.poll.interval.ms"
  })
  void a_member_that_stops_polling_is_evicted_and_fenced(String kind, String limit) {
    producer().send(record(0, "k", "input")).await();
    var stuck = consumer(kind, limit + "=300", "enable.auto.commit=false");
    stuck.subscribe(Set.of(topic));
    assertThat(stuck.poll(LONG)).hasSize(1);
    try (var successor = consumer(kind.replace("static", ""), "enable.auto.commit=false")) {
      successor.subscribe(Set.of(topic));
      while (successor.assignment().size() < 2) {
        successor.poll(SHORT);
      }
    }
    var producer = producer("transactional.id=" + topic);
    assertThatThrownBy(
            () ->
                producer.inTransaction(
                    () -> producer.addOffsets(topic, stuck.committer(), stuck.positions())))
        .isInstanceOf(ServerErrorException.class);
    assertThatThrownBy(stuck::commit).isInstanceOf(ServerErrorException.class);
    assertThat(stuck.poll(LONG)).as("it joins again when it polls").hasSize(1);
  }

  @Test
  void a_partition_that_is_no_longer_assigned_keeps_its_offset() {
    var producer = producer();
    Stream.of(0, 0, 0, 1).forEach(partition -> producer.send(record(partition, "k", "v")).await());
    consumer().commit(Map.of(first, CommittedOffset.at(1)));
    var consumer = consumer();
    assertThat(consumer.committed(Set.of(first))).containsEntry(first, CommittedOffset.at(1));
    consumer.assign(Set.of(first));
    consumer.seek(Set.of(first), new StartPosition.Latest());
    consumer.assign(Set.of(second));
    assertThat(consumer.poll(LONG)).hasSize(1);
    consumer.commit();
    assertThat(consumer.committed(Set.of(first))).containsEntry(first, CommittedOffset.at(1));
  }

  /**
   * One in {@code every} messages is slow. The third case has more slow messages than an offset
   * commit can list.
   */
  @ParameterizedTest
  @CsvSource({"close, 3000, 10", "join, 3000, 10", "close, 100000, 20"})
  void a_clean_handover_repeats_nothing(String handover, int count, int every) throws Exception {
    try (var producer = producer("batch.size=9000")) {
      for (int i = 0; i < count; i++) {
        producer.send(
            record(
                handover.equals("join") ? i / every % 2 : 0,
                i % every == 0 ? "hot" : "k" + i % 50,
                i));
      }
    }
    Map<String, Integer> handled = new ConcurrentHashMap<>();
    CountDownLatch most = new CountDownLatch(count * 2 / 3);
    CountDownLatch all = new CountDownLatch(count);
    CountDownLatch takenOver = new CountDownLatch(1);
    Handler<String> note =
        value -> {
          if (handled.merge(value, 1, Integer::sum) == 1) {
            most.countDown();
            all.countDown();
          }
        };
    Barnabas one = connect();
    var before =
        consume(
            one,
            value -> {
              if (Integer.parseInt(value) % every == 0) {
                var _ = takenOver.await(100, TimeUnit.MILLISECONDS);
              }
              note.handle(value);
            },
            inKeyOrder());
    most.await();
    if (handover.equals("close")) {
      one.close();
    }
    var after =
        consume(
            connect(),
            value -> {
              takenOver.countDown();
              note.handle(value);
            },
            inKeyOrder());
    all.await();
    closeClients();
    before.get();
    after.get();
    assertThat(handled.values().stream().filter(times -> times > 1).count()).isZero();
  }

  @Test
  void dead_letters_are_young_and_survive_errors_long_reasons_and_outages() throws Exception {
    String dead = topic + ".dead";
    cluster.createTopic(dead, 1, Map.of("max.message.bytes", "10000"));
    long startMs = System.currentTimeMillis();
    var producer = producer();
    String large = "x".repeat(9_900);
    Stream.of("outage", large, "last")
        .forEach(
            value ->
                producer
                    .send(new ProducerRecord<>(topic, 0, startMs - 9_000, "k", value, List.of()))
                    .await());
    Barnabas client = connect("max.block.ms=1");
    CountDownLatch down = new CountDownLatch(1);
    var consuming =
        consume(
            client,
            value -> {
              if (value.equals("last")) {
                client.close();
                return;
              }
              if (down.getCount() > 0) {
                cluster.stopNode(1);
                down.countDown();
              }
              Thread.currentThread().interrupt();
              throw new AssertionError("why".repeat(1 << 12));
            },
            inKeyOrder()
                .retries(1)
                .pause(Duration.ofMillis(1))
                .deadLetter(dead)
                .deadline(Duration.ofHours(1)));
    down.await();
    assertThatThrownBy(() -> connect("max.block.ms=200").send(dead, "k", "probe"))
        .isInstanceOf(ConnectionException.class);
    cluster.startNode(1);
    consuming.get();
    var letters = GuardedCluster.read(cluster, dead);
    assertThat(letters)
        .allMatch(one -> one.timestamp() >= startMs)
        .extracting(one -> one.value())
        .containsExactly("outage", large);
    assertThat(letters.getFirst().headers().lastHeader("failed.reason").value())
        .asString(UTF_8)
        .contains("AssertionError");
    assertThat(consumer().committed(Set.of(first)))
        .as("the handler that closed is done too")
        .containsEntry(first, CommittedOffset.at(3));
  }

  @ParameterizedTest
  @ValueSource(strings = {"acks=all", "compression.type=gzip", "transactional.id=splitting"})
  void oversized_batches_are_split_in_order(String setting) {
    var producer = producer(setting, "linger.ms=10000", "batch.size=50000");
    Random random = new Random(1);
    List<String> values =
        Stream.generate(() -> new java.math.BigInteger(2_500, random).toString(36))
            .limit(600)
            .toList();
    List<Long> calledBack = new ArrayList<>();
    List<Sent> sent = new ArrayList<>();
    Runnable send =
        () -> {
          values.forEach(
              value ->
                  sent.add(
                      producer.send(
                          record(0, "k", value),
                          (written, _) -> calledBack.add(written.offset()))));
          producer.flush();
        };
    if (setting.startsWith("transactional")) {
      producer.inTransaction(send);
    } else {
      send.run();
    }
    assertThat(sent.stream().map(one -> one.await().offset()).toList())
        .isEqualTo(calledBack)
        .isEqualTo(LongStream.range(0, 600).boxed().toList());
    assertThat(GuardedCluster.values(cluster, topic)).isEqualTo(values);
    assertThat(producer.metrics().splitBatches()).isPositive();
  }

  @Test
  void an_oversized_record_fails_alone() {
    var producer = producer("linger.ms=10000");
    var sent =
        Stream.of("a", "b", "x".repeat(11_000), "c", "d")
            .map(value -> producer.send(record(0, "k", value)))
            .toList();
    producer.flush();
    assertThat(sent)
        .map(one -> one.toFuture().isCompletedExceptionally())
        .containsExactly(false, false, true, false, false);
    assertThat(GuardedCluster.values(cluster, topic)).containsExactly("a", "b", "c", "d");
  }

  @ParameterizedTest
  @ValueSource(strings = {"group.protocol=classic", "group.protocol=consumer"})
  void a_forbidden_topic_or_group_is_reported_by_every_poll(String protocol) {
    var ofTopic = consumer(protocol);
    ofTopic.subscribe(Set.of("forbidden"));
    var ofGroup =
        connect(protocol).consumer("forbidden", Deserializer.string(), Deserializer.string());
    ofGroup.subscribe(Set.of(topic));
    for (var consumer : List.of(ofTopic, ofGroup, ofTopic, ofGroup)) {
      assertThatThrownBy(() -> consumer.poll(LONG)).hasMessageContaining("lacks the permission");
    }
    assertThatThrownBy(
            () ->
                connect(protocol).consume("forbidden", topic, String.class, _ -> {}, inKeyOrder()))
        .hasMessageContaining("lacks the permission");
  }

  @Test
  void a_right_that_is_taken_away_is_missed_at_once() throws Exception {
    var producer = producer();
    var consumer = consumer();
    producer.send(record(0, "k", "v")).await();
    consumer.assign(Set.of(first));
    assertThat(consumer.poll(LONG)).hasSize(1);
    GuardedCluster.forbid(cluster, ResourceType.TOPIC, topic);
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> consumer.poll(LONG)).hasMessageContaining("lacks the permission");
      assertThatThrownBy(() -> producer.send(record(0, "k", "v")).await())
          .hasMessageContaining("lacks the permission");
    }
    assertThat(producer.send(new ProducerRecord<>("narrow", "other topics go on")).await().offset())
        .isNotNegative();
  }

  @Test
  void closing_the_client_flushes_its_producers_and_aborts_their_transactions() {
    var open = producer("transactional.id=" + topic, "transaction.timeout.ms=600000");
    open.beginTransaction();
    open.send(record(0, "k", "uncommitted")).await();
    producer("linger.ms=600000").send(record(0, "k", "lingering"));
    Thread.currentThread().interrupt();
    closeClients();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(GuardedCluster.values(cluster, topic)).containsExactly("lingering");
  }

  @Test
  void a_callback_that_waits_for_a_send_is_refused_and_the_client_goes_on() {
    var producer = producer();
    for (Runnable waiting :
        List.<Runnable>of(
            () -> clients.getFirst().send(topic, "k", "v"),
            () -> producer.send(record(0, "k", "v")).await(),
            () -> producer.send(record(0, "k", "v")).toFuture().join())) {
      CompletableFuture<Throwable> thrown = new CompletableFuture<>();
      producer.send(record(0, "k", "v"), (_, _) -> thrown.complete(catchThrowable(waiting::run)));
      assertThat(thrown.join()).hasMessageContaining("on another thread");
    }
  }
}
