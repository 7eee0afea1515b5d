package io.barnabas.conformance.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.group.assignor.GroupAssignment;
import io.barnabas.test.TestCluster;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.Measurable;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The adapter and the official client get the same calls. {@code -Dseeds=N} tries more sequences.
 */
class DifferentialTest {
  static final long START_MS = System.currentTimeMillis();
  static final KafkaMetric METRIC =
      new KafkaMetric(
          new Object(),
          new MetricName("own", "own", "", Map.of()),
          (Measurable) (_, _) -> 1,
          new MetricConfig(),
          Time.SYSTEM);
  private static final TopicPartition FIRST = ConsumerSequence.ALL.getFirst();
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration SHORT = Duration.ofMillis(50);

  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = GuardedCluster.start();
    cluster.createTopic(FIRST.topic(), 2);
    try (var producer = Side.OFFICIAL.producer(cluster)) {
      for (int i = 0; i < 2 * ConsumerSequence.END; i++) {
        var record =
            new ProducerRecord<>(
                FIRST.topic(),
                i % 2,
                START_MS + i / 2,
                i % 3 == 0 ? null : "k",
                i == 5 ? null : "v" + i);
        record.headers().add("h", new byte[i]);
        producer.send(record).get();
      }
    }
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("seeds", 4));
  }

  private static void assertSame(List<String> ours, List<String> official) {
    List<String> differences =
        IntStream.range(0, Math.min(ours.size(), official.size()))
            .filter(i -> !ours.get(i).equals(official.get(i)))
            .limit(5)
            .mapToObj(
                i ->
                    "%nafter %s%n official: %s%n  adapter: %s"
                        .formatted(
                            official.subList(Math.max(0, i - 2), i), official.get(i), ours.get(i)))
            .toList();
    assertThat(differences).isEmpty();
    assertThat(ours).hasSameSizeAs(official);
  }

  private static void compare(BiConsumer<Side, Transcript> calls) {
    Transcript official = new Transcript();
    Transcript ours = new Transcript();
    calls.accept(Side.OFFICIAL, official);
    calls.accept(Side.ADAPTER, ours);
    assertSame(ours.lines, official.lines);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void producers_do_the_same(int seed) throws Exception {
    assertSame(
        new ProducerSequence(cluster, Side.ADAPTER, seed).play(),
        new ProducerSequence(cluster, Side.OFFICIAL, seed).play());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void consumers_do_the_same(int seed) {
    assertSame(
        new ConsumerSequence(cluster, Side.ADAPTER, seed).play(),
        new ConsumerSequence(cluster, Side.OFFICIAL, seed).play());
  }

  @Test
  void timeouts_are_heeded() {
    compare(
        (side, transcript) -> {
          TopicPartition absent = new TopicPartition("absent", 0);
          try (var producer = side.producer(cluster, "max.block.ms=50");
              var consumer = side.consumer(cluster, "group.id=waiting")) {
            transcript.ask("topic", () -> producer.send(new ProducerRecord<>("absent", "v")).get());
            transcript.ask(
                "partition",
                () -> producer.send(new ProducerRecord<>(FIRST.topic(), 9, "k", "v")).get());
            transcript.ask("partitionsFor", () -> producer.partitionsFor("absent"));
            transcript.ask("partitionsFor", () -> consumer.partitionsFor("absent"));
            consumer.assign(List.of(absent, FIRST));
            transcript.ask("beside an absent topic", () -> consumer.poll(LONG).count());
            transcript.ask("position", () -> consumer.position(absent, SHORT));
            transcript.ask("endOffsets", () -> consumer.endOffsets(List.of(absent), SHORT));
            transcript.ask(
                "offsetsForTimes", () -> consumer.offsetsForTimes(Map.of(absent, 0L), SHORT));
            cluster.stopNode(1);
            transcript.run(
                "commitSync",
                () -> consumer.commitSync(Map.of(absent, new OffsetAndMetadata(1)), SHORT));
            transcript.ask("committed", () -> consumer.committed(Set.of(FIRST), SHORT));
            transcript.ask("listTopics", () -> consumer.listTopics(SHORT));
            transcript.ask("poll", () -> consumer.poll(SHORT).count());
            consumer.wakeup();
            transcript.ask("woken", () -> consumer.beginningOffsets(List.of(FIRST), LONG));
            cluster.startNode(1);
          }
        });
  }

  @Test
  void missing_offsets_wakeups_and_misuse_are_reported_alike() {
    compare(
        (side, transcript) -> {
          try (var consumer = side.consumer(cluster, "auto.offset.reset=none")) {
            transcript.run("no group", () -> consumer.subscribe(List.of("t")));
            transcript.run("no group", consumer::commitAsync);
            transcript.run("null", () -> consumer.assign(null));
            transcript.ask("lag", () -> consumer.currentLag(FIRST));
            consumer.assign(List.of(FIRST));
            transcript.ask("negative", () -> consumer.poll(SHORT.negated()));
            transcript.ask("no offset", () -> consumer.poll(LONG));
            transcript.ask("no offset", () -> consumer.position(FIRST));
            consumer.seek(FIRST, 99);
            transcript.ask("out of range", () -> consumer.poll(LONG));
            transcript.ask("still out of range", () -> consumer.poll(LONG));
            consumer.seek(FIRST, 2);
            consumer.wakeup();
            consumer.wakeup();
            transcript.ask("woken", () -> consumer.poll(LONG));
            transcript.ask("poll", () -> consumer.poll(LONG).nextOffsets());
            transcript.ask("lag", () -> consumer.currentLag(FIRST));
            consumer.registerMetricForSubscription(METRIC);
            consumer.unregisterMetricFromSubscription(METRIC);
            transcript.ask("metric", () -> metric(consumer.metrics(), "records-consumed-total"));
            Thread.currentThread().interrupt();
            transcript.ask("interrupted", () -> consumer.poll(LONG));
            transcript.ask("flag", Thread::interrupted);
          }
        });
  }

  private static Object metric(Map<MetricName, ? extends Metric> metrics, String name) {
    return metrics.values().stream()
        .filter(one -> one.metricName().name().equals(name) && one.metricName().tags().size() == 1)
        .map(one -> one.metricName().group() + one.metricValue())
        .toList();
  }

  @Test
  void producers_count_alike() {
    compare(
        (side, transcript) -> {
          try (var producer = side.producer(cluster)) {
            transcript.ask(
                "cancel", () -> producer.send(new ProducerRecord<>("narrow", "v")).cancel(true));
            producer.flush();
            transcript.ask("metric", () -> metric(producer.metrics(), "record-send-total"));
          }
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"classic", "consumer"})
  void refused_subscriptions_are_reported_alike(String protocol) {
    compare(
        (side, transcript) -> {
          for (var topicAndGroup :
              List.of(
                  List.of("forbidden", "a"),
                  List.of("no name!", "b"),
                  List.of(FIRST.topic(), "forbidden"))) {
            var consumer =
                side.consumer(
                    cluster,
                    "group.protocol=" + protocol,
                    "group.id="
                        + topicAndGroup.getLast().replaceFirst("^.$", "$0" + side + protocol));
            consumer.subscribe(List.of(topicAndGroup.getFirst()));
            transcript.ask("poll " + topicAndGroup, () -> consumer.poll(LONG));
            var _ = catchThrowable(consumer::close); // Kafka's may rethrow the error.
          }
        });
  }

  @Test
  void brokers_match_patterns_alike() {
    compare(
        (side, transcript) -> {
          try (var consumer =
              side.consumer(cluster, "group.protocol=consumer", "group.id=re2" + side)) {
            consumer.subscribe(new SubscriptionPattern("(?P<re2only>fill).*"));
            transcript.ask("poll", () -> consumer.poll(LONG).isEmpty());
            transcript.ask("assignment", consumer::assignment);
          }
          var invalid = side.consumer(cluster, "group.protocol=consumer", "group.id=bad" + side);
          transcript.run("subscribe", () -> invalid.subscribe(new SubscriptionPattern("(")));
          transcript.ask("poll", () -> invalid.poll(LONG));
          var _ = catchThrowable(invalid::close);
        });
  }

  /** Gives each member the partition that its user data names. */
  public static final class Wishes implements ConsumerPartitionAssignor, Configurable {
    private byte wish;

    @Override
    public void configure(Map<String, ?> configs) {
      wish = Byte.parseByte((String) configs.get("wish"));
    }

    @Override
    public ByteBuffer subscriptionUserData(Set<String> topics) {
      return ByteBuffer.wrap(new byte[] {wish});
    }

    @Override
    public GroupAssignment assign(Cluster metadata, GroupSubscription group) {
      Map<String, Assignment> shares = new HashMap<>();
      group
          .groupSubscription()
          .forEach(
              (member, wanted) ->
                  shares.put(
                      member,
                      new Assignment(
                          List.of(
                              new TopicPartition(
                                  FIRST.topic(),
                                  wanted.userData().get()
                                      % metadata.partitionCountForTopic(FIRST.topic()))))));
      return new GroupAssignment(shares);
    }

    @Override
    public String name() {
      return "wishes";
    }
  }

  @ParameterizedTest
  @EnumSource
  void an_assignor_for_kafkas_interface_is_used(Side side) {
    try (var consumer =
        side.consumer(
            cluster,
            "group.id=wishes" + side,
            "wish=3",
            "partition.assignment.strategy=" + Wishes.class.getName())) {
      consumer.subscribe(List.of(FIRST.topic()));
      assertThat(consumer.poll(LONG).partitions())
          .containsExactly(new TopicPartition(FIRST.topic(), 1));
    }
  }
}
