package io.barnabas.conformance.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.console.group.LagTracker;
import io.barnabas.observability.group.GroupLag;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the console's lag check against a real broker, including that it reads nothing twice. */
class LagTrackerTest {
  private static final long NOW_MS = System.currentTimeMillis();
  private static final TopicPartition FIRST = new TopicPartition("orders", 0);

  private final AtomicLong clockMs = new AtomicLong(NOW_MS);
  private final LagTracker tracker = new LagTracker(() -> Instant.ofEpochMilli(clockMs.get()));

  @TempDir Path folder;

  private static Cluster clusterOf(BrokerProcess broker) {
    return new Cluster(
        ClientConfig.from(
            new ClientProperties(Map.of("bootstrap.servers", broker.broker().bootstrapServers())),
            "lag"));
  }

  /** Writes three records to each partition, with timestamps three, two and one seconds ago. */
  private static void write(Operator operator, int partitions, int bytes) {
    for (int partition = 0; partition < partitions; partition++) {
      for (int age = 3; age > 0; age--) {
        var _ =
            operator
                .producer()
                .send(
                    new ProducerRecord<>(
                        "orders", partition, NOW_MS - age * 1_000L, "key", "x".repeat(bytes)));
        // Flush each record, because retries could reorder writes to a recreated topic.
        operator.producer().flush();
      }
    }
  }

  private static void commit(Operator operator, String group, int partitions, long offset)
      throws Exception {
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    for (int partition = 0; partition < partitions; partition++) {
      offsets.put(new TopicPartition("orders", partition), new OffsetAndMetadata(offset));
    }
    operator.admin().alterConsumerGroupOffsets(group, offsets).all().get();
  }

  private static void create(Operator operator, int partitions) throws Exception {
    operator
        .admin()
        .createTopics(List.of(new NewTopic("orders", partitions, (short) 1)))
        .all()
        .get();
  }

  private static List<String> lags(List<GroupLag> groups) {
    return groups.stream().map(it -> it.id() + " " + it.lag() + " " + it.lagMs()).toList();
  }

  @Test
  void anIdleClusterIsOnlyAskedWhetherItsGroupsHaveChanged() throws Exception {
    BrokerSettings settings =
        BrokerSettings.in(folder).madeBy(Make.barnabas()).forGroups().with("console.port", "0");
    try (BrokerProcess broker = BrokerProcess.start(settings);
        Operator operator = new Operator(broker);
        Cluster cluster = clusterOf(broker)) {
      int console = Operator.consolePort(broker);
      create(operator, 10);
      write(operator, 10, 100);
      for (int group = 0; group < 60; group++) {
        commit(operator, "g" + group, 10, group % 3);
      }
      Scrape start = Scrape.of(console);
      assertThat(lags(tracker.sample(cluster)))
          .hasSize(60)
          .contains("g0 30 3000", "g1 20 2000", "g59 10 1000");
      Scrape first = Scrape.of(console);
      assertThat(first.requests("OffsetFetch") - start.requests("OffsetFetch")).isEqualTo(2);
      assertThat(first.requests("FetchConsumer")).isEqualTo(1);

      clockMs.addAndGet(10_000);
      tracker.sample(cluster);
      Scrape settled = Scrape.of(console);
      clockMs.addAndGet(1);
      assertThat(lags(tracker.sample(cluster))).contains("g0 30 13001");
      Scrape idle = Scrape.of(console);
      assertThat(
              List.of(
                  "FetchConsumer",
                  "OffsetFetch",
                  "DescribeGroups",
                  "FindCoordinator",
                  "ListOffsets"))
          .map(api -> idle.requests(api) - settled.requests(api))
          .containsExactly(0L, 0L, 0L, 0L, 1L);

      write(operator, 1, 100);
      assertThat(lags(tracker.read(cluster))).contains("g0 33 13001");
      write(operator, 1, 100);
      clockMs.addAndGet(10_000);
      assertThat(lags(tracker.sample(cluster))).contains("g0 36 23001");
      assertThat(Scrape.of(console).requests("FetchConsumer")).isEqualTo(1);

      followsChanges(broker, operator, cluster);
    }
  }

  @ParameterizedTest
  @Tag("long")
  @EnumSource(names = {"V3_9"})
  void apacheKafkaIsReadAlike(KafkaServer kafka) throws Exception {
    try (BrokerProcess broker = kafka.start(BrokerSettings.in(folder).forGroups());
        Operator operator = new Operator(broker);
        Cluster cluster = clusterOf(broker)) {
      create(operator, 10);
      write(operator, 10, 100);
      followsChanges(broker, operator, cluster);
    }
  }

  private void followsChanges(BrokerProcess broker, Operator operator, Cluster cluster)
      throws Exception {
    clockMs.set(NOW_MS);
    TopicPartition second = new TopicPartition("orders", 1);
    operator
        .admin()
        .alterConsumerGroupOffsets("mail", Map.of(second, new OffsetAndMetadata(0)))
        .all()
        .get();
    awaitLag(cluster, "mail 3 3000");
    operator
        .admin()
        .alterConsumerGroupOffsets("mail", Map.of(second, new OffsetAndMetadata(1)))
        .all()
        .get();
    awaitLag(cluster, "mail 2 2000");
    operator.admin().deleteRecords(Map.of(second, RecordsToDelete.beforeOffset(2))).all().get();
    awaitLag(cluster, "mail 2 1000");

    operator.admin().deleteTopics(List.of("orders")).all().get();
    Eventually.holds(() -> catchThrowable(() -> create(operator, 2)) == null, () -> "not created");
    write(operator, 2, 300_000);
    commit(operator, "mail", 2, 2);
    awaitLag(cluster, "mail 2 1000");

    Map<String, Object> client =
        Map.of(
            "bootstrap.servers",
            broker.broker().bootstrapServers(),
            "group.id",
            "mail",
            "enable.auto.commit",
            false,
            "transactional.id",
            "t");
    try (var producer =
        new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      var _ = producer.send(new ProducerRecord<>("orders", FIRST.partition(), "key", "value"));
      producer.flush();
      producer.commitTransaction();
    }
    commit(operator, "mail", 2, 4);
    awaitLag(cluster, "mail 1 0");
    try (var consumer =
        new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders"));
      Eventually.holds(
          () -> {
            var _ = consumer.poll(Duration.ofMillis(100));
            return tracker.read(cluster).stream()
                .flatMap(it -> it.members().stream())
                .anyMatch(it -> it.assigned() == 2);
          },
          () -> tracker.read(cluster));
    }
  }

  /**
   * Waits for the expected lag, then reads again until the tracker uses its cache. The next change
   * thus tests cache invalidation.
   */
  private void awaitLag(Cluster cluster, String expected) {
    Eventually.holds(
        () -> lags(tracker.read(cluster)).contains(expected), () -> lags(tracker.read(cluster)));
    tracker.read(cluster);
    assertThat(lags(tracker.read(cluster))).contains(expected);
  }
}
