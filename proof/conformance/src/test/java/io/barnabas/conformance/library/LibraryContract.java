package io.barnabas.conformance.library;

import static io.barnabas.client.Handling.inKeyOrder;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.Barnabas;
import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Deserializer;
import io.barnabas.client.Handler;
import io.barnabas.client.Serializer;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.ConsumerInterceptor;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.consume.RebalanceListener;
import io.barnabas.client.consume.StartPosition;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.assignor.Assignor;
import io.barnabas.client.group.assignor.MemberSubscription;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerInterceptor;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.client.produce.RecordMetadata;
import io.barnabas.client.produce.Sent;
import io.barnabas.conformance.broker.Broker;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the library does with a cluster, whoever has made it. */
abstract class LibraryContract {
  abstract Broker broker();

  Barnabas connect(String... settings) {
    Map<String, String> values = new HashMap<>();
    values.put("bootstrap.servers", broker().bootstrapServers());
    values.put("auto.offset.reset", "earliest");
    for (String setting : settings) {
      values.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
    }
    return Barnabas.connect(new ClientProperties(values));
  }

  private static Producer<String, String> producer(Barnabas barnabas) {
    return barnabas.producer(Serializer.string(), Serializer.string());
  }

  private static Consumer<String, String> consumer(Barnabas barnabas, String group) {
    return barnabas.consumer(group, Deserializer.string(), Deserializer.string());
  }

  private static void send(Producer<String, String> producer, String topic, int from, int to) {
    for (int i = from; i < to; i++) {
      Sent _ = producer.send(new ProducerRecord<>(topic, "key", "value " + i));
    }
    producer.flush();
  }

  private static List<String> values(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> "value " + i).toList();
  }

  private static List<String> read(Consumer<String, String> consumer, int count) {
    List<String> values = new ArrayList<>();
    while (values.size() < count) {
      consumer.poll(Duration.ofSeconds(10)).forEach(record -> values.add(record.value()));
    }
    return values;
  }

  @Test
  void recordsOfAPartitionAreWrittenInTheirOrder() {
    try (Barnabas barnabas = connect();
        Producer<String, String> producer = producer(barnabas)) {
      List<Sent> sent = new ArrayList<>();
      for (int i = 0; i < 20_000; i++) {
        sent.add(producer.send(new ProducerRecord<>("library-order", "key", "value " + i)));
      }
      long first = sent.getFirst().await().offset();
      for (int i = 0; i < sent.size(); i++) {
        RecordMetadata metadata = sent.get(i).await();
        assertThat(metadata.offset()).isEqualTo(first + i);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"classic", "consumer"})
  void aGroupReadsAllOnceAndGoesOnWhereItHasStopped(String protocol) {
    String topic = "library-" + protocol;
    try (Barnabas barnabas = connect("group.protocol=" + protocol);
        Producer<String, String> producer = producer(barnabas)) {
      send(producer, topic, 0, 1_000);
      try (Consumer<String, String> consumer = consumer(barnabas, protocol)) {
        consumer.subscribe(Set.of(topic));
        assertThat(read(consumer, 1_000)).isEqualTo(values(0, 1_000));
      }
      send(producer, topic, 1_000, 1_500);
      try (Consumer<String, String> consumer = consumer(barnabas, protocol)) {
        consumer.subscribe(Set.of(topic));
        assertThat(read(consumer, 500)).isEqualTo(values(1_000, 1_500));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"gzip", "snappy", "lz4", "zstd"})
  void compressedRecordsComeBackAsTheyWere(String codec) {
    TopicPartition partition = new TopicPartition("library-" + codec, 0);
    try (Barnabas barnabas = connect("compression.type=" + codec);
        Producer<String, String> producer = producer(barnabas);
        Consumer<String, String> consumer = consumer(barnabas, codec)) {
      send(producer, partition.topic(), 0, 2_000);
      consumer.assign(Set.of(partition));
      assertThat(read(consumer, 2_000)).isEqualTo(values(0, 2_000));
    }
  }

  @Test
  void readingBeginsWhereverOneWants() {
    TopicPartition partition = new TopicPartition("library-places", 0);
    try (Barnabas barnabas = connect();
        Producer<String, String> producer = producer(barnabas);
        Consumer<String, String> consumer = consumer(barnabas, "places")) {
      for (long second = 0; second < 10; second++) {
        Sent _ =
            producer.send(
                new ProducerRecord<>(
                    partition.topic(), 0, second * 1_000, null, "value " + second, List.of()));
      }
      producer.flush();
      consumer.assign(Set.of(partition));
      consumer.seek(partition, 7);
      assertThat(read(consumer, 3)).isEqualTo(values(7, 10));
      consumer.seek(Set.of(partition), new StartPosition.AtTime(4_500));
      assertThat(consumer.position(partition)).isEqualTo(5);
      assertThat(read(consumer, 5)).isEqualTo(values(5, 10));
      consumer.seek(Set.of(partition), new StartPosition.Latest());
      assertThat(consumer.poll(Duration.ZERO)).isEmpty();
      consumer.seek(Set.of(partition), new StartPosition.Earliest());
      assertThat(read(consumer, 10)).isEqualTo(values(0, 10));
      consumer.commit();
      assertThat(consumer.committed(Set.of(partition)).get(partition).offset()).isEqualTo(10);
    }
  }

  @Test
  void transactionsCountAsAWholeOrNotAtAll() {
    TopicPartition partition = new TopicPartition("library-transactions", 0);
    try (Barnabas barnabas = connect("transactional.id=library", "isolation.level=read_committed");
        Producer<String, String> producer = producer(barnabas);
        Consumer<String, String> consumer = consumer(barnabas, "transactions")) {
      assertThatThrownBy(() -> send(producer, partition.topic(), 0, 1))
          .hasMessageContaining("beginTransaction");
      producer.inTransaction(() -> send(producer, partition.topic(), 0, 10));
      assertThatThrownBy(
              () ->
                  producer.inTransaction(
                      () -> {
                        send(producer, partition.topic(), 10, 20);
                        throw new IllegalStateException("changed my mind");
                      }))
          .hasMessage("changed my mind");
      producer.inTransaction(() -> send(producer, partition.topic(), 20, 30));
      consumer.assign(Set.of(partition));
      List<String> expected = new ArrayList<>(values(0, 10));
      expected.addAll(values(20, 30));
      assertThat(read(consumer, 20)).isEqualTo(expected);
    }
  }

  /** An order of the shop in the example. */
  record Order(String customer, int number, Instant placed) {}

  @Test
  void manyMessagesAreDealtWithAtOnceAndThoseOfAKeyInOrder() throws Exception {
    Map<String, List<Integer>> charged = new ConcurrentHashMap<>();
    Map<Integer, Integer> attempts = new ConcurrentHashMap<>();
    CountDownLatch done = new CountDownLatch(99);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<?> consuming;
      try (Barnabas barnabas = connect()) {
        for (int i = 0; i < 100; i++) {
          Order order = new Order("customer " + i % 10, i, Instant.EPOCH);
          RecordMetadata _ = barnabas.send("library-orders", order.customer(), order);
        }
        consuming =
            threads.submit(
                () ->
                    barnabas.consume(
                        "library-orders",
                        "billing",
                        Order.class,
                        order -> {
                          int attempt = attempts.merge(order.number(), 1, Integer::sum);
                          if (order.number() == 55 || attempt <= order.number() % 3) {
                            throw new IllegalStateException("no money");
                          }
                          charged
                              .computeIfAbsent(order.customer(), _ -> new ArrayList<>())
                              .add(order.number());
                          done.countDown();
                        },
                        inKeyOrder()
                            .retries(2)
                            .pause(Duration.ofMillis(1))
                            .deadLetter("library-failed")));
        done.await();
        try (Consumer<String, String> consumer = consumer(barnabas, "failed")) {
          consumer.subscribe(Set.of("library-failed"));
          List<ConsumerRecord<String, String>> failed = new ArrayList<>();
          while (failed.isEmpty()) {
            failed.addAll(consumer.poll(Duration.ofSeconds(10)));
          }
          assertThat(failed).hasSize(1);
          assertThat(failed.getFirst().value()).contains("\"number\":55");
          assertThat(failed.getFirst().headers())
              .extracting(header -> header.key())
              .contains("failed.topic", "failed.reason");
        }
      }
      consuming.get();
    }
    assertThat(charged).hasSize(10);
    assertThat(charged.values()).allSatisfy(orders -> assertThat(orders).isSorted());
  }

  @Test
  void callbacksComeInOrderAndInterceptorsSeeAll() {
    TopicPartition partition = new TopicPartition("library-seen", 0);
    List<Long> offsets = new CopyOnWriteArrayList<>();
    Map<TopicPartition, CommittedOffset> committed = new ConcurrentHashMap<>();
    try (Barnabas barnabas = connect("linger.ms=1000");
        Producer<String, String> producer =
            producer(barnabas).intercepted(prefix(" ")).intercepted(prefix("value"));
        Consumer<String, String> consumer = consumer(barnabas, "seen")) {
      for (int i = 0; i < 4; i++) {
        producer.send(
            new ProducerRecord<>(partition.topic(), "" + i),
            (written, _) -> offsets.add(written.offset()));
      }
      producer.flush();
      assertThat(offsets).containsExactly(0L, 1L, 2L, 3L);
      consumer.intercepted(
          new ConsumerInterceptor<>() {
            @Override
            public List<ConsumerRecord<String, String>> onConsume(
                List<ConsumerRecord<String, String>> records) {
              return records.stream().filter(one -> one.offset() > 0).toList();
            }

            @Override
            public void onCommit(Map<TopicPartition, CommittedOffset> durable) {
              committed.putAll(durable);
            }
          });
      consumer.assign(Set.of(partition));
      assertThat(read(consumer, 3)).isEqualTo(values(1, 4));
      consumer.commitLater().join();
      assertThat(committed.get(partition).offset()).isEqualTo(4);
    }
  }

  private static ProducerInterceptor<String, String> prefix(String text) {
    return record -> new ProducerRecord<>(record.topic(), text + record.value());
  }

  /** Gives each member the last partition of each topic. */
  public static final class LastOnly implements Assignor {
    @Override
    public String wireName() {
      return "last-only";
    }

    @Override
    public Map<String, List<TopicPartition>> assign(
        Map<String, Integer> counts, Collection<MemberSubscription> members) {
      List<TopicPartition> last =
          counts.keySet().stream()
              .map(topic -> new TopicPartition(topic, counts.get(topic) - 1))
              .toList();
      return members.stream().collect(Collectors.toMap(MemberSubscription::memberId, _ -> last));
    }
  }

  @Test
  void anAssignorOfOnesOwnSharesOutWhatAPatternMatches() {
    try (Barnabas barnabas =
            connect(
                "partition.assignment.strategy=" + LastOnly.class.getName(),
                "metadata.max.age.ms=200");
        Consumer<String, String> consumer = consumer(barnabas, "own-assignor")) {
      new TopicAdmin(barnabas.cluster()).create(NewTopic.of("library-matched", 3, 1));
      Set<TopicPartition> assigned = new HashSet<>();
      consumer.subscribe(
          Pattern.compile("library-match.*"),
          new RebalanceListener() {
            @Override
            public void onPartitionsAssigned(Set<TopicPartition> partitions) {
              assigned.addAll(partitions);
            }
          });
      while (assigned.isEmpty()) {
        consumer.poll(Duration.ofMillis(50));
      }
      assertThat(assigned).containsExactly(new TopicPartition("library-matched", 2));
    }
  }

  /** An assignor with a bug. */
  public static final class Broken implements Assignor {
    @Override
    public String wireName() {
      return "broken";
    }

    @Override
    public Map<String, List<TopicPartition>> assign(
        Map<String, Integer> counts, Collection<MemberSubscription> members) {
      throw new IllegalStateException("the application's bug");
    }
  }

  @Test
  void whatAnAssignorOfOnesOwnThrowsReachesPollAndIsNoDefectOfTheLibrary() {
    try (Barnabas barnabas = connect("partition.assignment.strategy=" + Broken.class.getName());
        Consumer<String, String> consumer = consumer(barnabas, "broken-assignor")) {
      new TopicAdmin(barnabas.cluster()).create(NewTopic.of("library-unassigned", 1, 1));
      consumer.subscribe(List.of("library-unassigned"));

      assertThatThrownBy(() -> consumer.poll(Duration.ofMinutes(1)))
          .hasRootCauseMessage("the application's bug");
    }
  }

  @Test
  void theNextProducerOfAnIdShutsOutTheOneBefore() {
    try (Barnabas barnabas = connect("transactional.id=library-fenced");
        Producer<String, String> first = producer(barnabas);
        Producer<String, String> second = producer(barnabas)) {
      first.beginTransaction();
      send(first, "library-fenced", 0, 1);
      second.inTransaction(() -> send(second, "library-fenced", 1, 2));
      assertThatThrownBy(first::commitTransaction).hasMessageContaining("has to be closed");
    }
  }

  @Test
  void whatWasDoneBeforeIsLeftOutAlsoByTheNextMember() throws Exception {
    assertThat(chargeOnce(1, 2, 1, 2, 3)).containsExactly(1, 2, 3);
    assertThat(chargeOnce(3, 1, 4, 4, 5)).containsExactly(4, 5);
    assertThat(chargeOnce(5, 1, 6)).as("four ids are remembered").containsExactly(1, 6);
  }

  /** Sends orders, and has a new member charge them. The last one has to be new. */
  private List<Integer> chargeOnce(int... numbers) throws Exception {
    List<Integer> charged = new CopyOnWriteArrayList<>();
    CountDownLatch last = new CountDownLatch(1);
    Handler<Order> charge =
        order -> {
          charged.add(order.number());
          if (order.number() == numbers[numbers.length - 1]) {
            last.countDown();
          }
        };
    try (Barnabas barnabas = connect()) {
      for (int number : numbers) {
        barnabas.send("library-once", "k", new Order("k", number, Instant.EPOCH));
      }
      Thread.ofVirtual()
          .start(
              () ->
                  barnabas.consume(
                      "library-once",
                      "once",
                      Order.class,
                      charge,
                      inKeyOrder().once(Order.class, Order::number, 4)));
      last.await();
    }
    return charged;
  }

  @Test
  void aMessageThatFailsForGoodEndsTheWorkAndIsReadAgain() {
    try (Barnabas barnabas = connect()) {
      barnabas.send("library-broken", "k", "first");
      barnabas.send("library-broken", "k", "second");
      assertThatThrownBy(
              () ->
                  barnabas.consume(
                      "library-broken",
                      "broken",
                      String.class,
                      text -> {
                        throw new LinkageError(text);
                      },
                      inKeyOrder()))
          .hasMessageContaining("first");
      assertThatThrownBy(
              () ->
                  barnabas.consumeRecords(
                      "library-broken",
                      "broken",
                      record -> {
                        throw new IOException(
                            UTF_8.decode(record.key()) + "=" + UTF_8.decode(record.value()));
                      },
                      inKeyOrder().retries(1)))
          .hasMessageContainingAll("2 time(s)", "k=first", "deadLetter");
    }
  }

  @Test
  void errorsSayWhatToDo() {
    assertThatThrownBy(() -> connect("linger.m=5"))
        .isInstanceOf(ClientException.class)
        .hasMessageContaining("linger.ms");
    ClientProperties nobody =
        new ClientProperties(Map.of("bootstrap.servers", "127.0.0.1:1", "max.block.ms", "1"));
    try (Barnabas barnabas = Barnabas.connect(nobody);
        Producer<String, String> producer = producer(barnabas)) {
      assertThatThrownBy(() -> producer.send(new ProducerRecord<>("greetings", "hello")))
          .hasMessageContaining("is the broker running?");
    }
  }
}
