package io.barnabas.benchmarks.row;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.benchmarks.client.Patience;
import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.ThreeNodes;
import io.barnabas.benchmarks.wire.AdminConnection;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures scheduled messages with Kafka's clients: a steady flow, a burst, and a failover with
 * many pending records.
 */
record ScheduleRow() implements Row {
  private static final TopicPartition TARGET = new TopicPartition("now", 0);
  private static final int BURST = 1_000_000;
  private static final int STEADY_SECONDS = 20;
  private static final byte[] VALUE = new byte[ProduceRow.VALUE_BYTES];

  @Override
  public String name() {
    return "schedule";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (!(session.contestant() instanceof Barnabas)) {
      return;
    }
    try (BrokerProcess broker = BrokerProcess.start(session.contestant(), session.data());
        Clients clients = new Clients(broker, Map.of())) {
      lateness(clients);
      lateness(clients);
      Histogram lateMs = lateness(clients);
      session.record(Metric.SCHEDULE_P50, (double) lateMs.getValueAtPercentile(50));
      session.record(Metric.SCHEDULE_P99, (double) lateMs.getValueAtPercentile(99));
      burst(session.of(broker), clients, false);
      burst(session.of(broker), clients, true);
    }
    try (ThreeNodes nodes = ThreeNodes.start(session.contestant(), session.data());
        Clients clients = new Clients(nodes.node(1), Map.of(0, ThreeNodes.IDS))) {
      failOver(session, nodes, clients);
    }
  }

  /** One distant record, and 5 GB of delivered ones behind it. */
  record Cleaning() implements Row {
    private static final int VALUE_BYTES = 50_000;
    private static final int RECORDS = 100_000;

    /** Enough for a summary and two cleanings at the default back-off. */
    private static final Duration REST = Duration.ofMinutes(1);

    @Override
    public String name() {
      return "schedule-cleaning";
    }

    @Override
    public void measure(Session session) throws IOException {
      if (!(session.contestant() instanceof Barnabas)) {
        return;
      }
      try (ThreeNodes nodes = ThreeNodes.start(session.contestant(), session.data());
          Clients clients = new Clients(nodes.node(1), Map.of(0, ThreeNodes.IDS))) {
        long startMs = System.currentTimeMillis();
        clients.schedule(1, _ -> startMs + TimeUnit.DAYS.toMillis(30));
        for (int step = 0; step < 100; step++) {
          clients.schedule(RECORDS / 100, new byte[VALUE_BYTES], _ -> startMs);
          clients.read(RECORDS / 100, _ -> {});
        }
        long endNs = System.nanoTime() + REST.toNanos();
        while (System.nanoTime() < endNs) {
          LockSupport.parkNanos(endNs - System.nanoTime());
        }
        try (Stream<Path> files = Files.list(nodes.node(0).folder().resolve("data/later-0"))) {
          LongSummaryStatistics segments =
              files
                  .filter(it -> it.toString().endsWith(".log"))
                  .mapToLong(it -> it.toFile().length())
                  .summaryStatistics();
          session.record(Metric.SCHEDULE_CLEANED_SEGMENTS, (double) segments.getCount());
          session.record(Metric.SCHEDULE_CLEANED_SIZE, segments.getSum() / 1e6);
        }
        session.record(Metric.SCHEDULE_CLEANED_FAILOVER, secondsToFailOver(nodes.node(0), clients));
      }
    }
  }

  private static final class Clients implements AutoCloseable {
    final KafkaProducer<byte[], byte[]> producer;
    final KafkaConsumer<byte[], byte[]> consumer;

    Clients(BrokerProcess broker, Map<Integer, List<Integer>> replicas) {
      Map<String, Object> settings =
          Map.of(
              "bootstrap.servers",
              "127.0.0.1:" + broker.address().getPort(),
              "isolation.level",
              "read_committed",
              "auto.offset.reset",
              "earliest");
      Function<String, NewTopic> topic =
          name ->
              replicas.isEmpty() ? new NewTopic(name, 1, (short) 1) : new NewTopic(name, replicas);
      try (Admin admin = Admin.create(settings)) {
        Patience.await(
            "the brokers",
            () ->
                admin
                        .describeCluster()
                        .nodes()
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join()
                        .size()
                    >= 3 * replicas.size());
        admin
            .createTopics(
                List.of(
                    topic.apply(TARGET.topic()),
                    topic.apply("later").configs(Map.of("schedule.target", TARGET.topic()))))
            .all()
            .toCompletionStage()
            .toCompletableFuture()
            .join();
      }
      producer =
          new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
      consumer =
          new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
      consumer.assign(List.of(TARGET));
    }

    void schedule(int count, IntToLongFunction dueMs) {
      schedule(count, VALUE, dueMs);
    }

    void schedule(int count, byte[] value, IntToLongFunction dueMs) {
      for (int i = 0; i < count; i++) {
        var record = new ProducerRecord<byte[], byte[]>("later", value);
        record.headers().add("schedule-at", Long.toString(dueMs.applyAsLong(i)).getBytes(UTF_8));
        var _ = producer.send(record);
      }
      producer.flush();
    }

    void read(int count, Consumer<ConsumerRecord<byte[], byte[]>> each) {
      for (int left = count; left > 0; ) {
        var records = consumer.poll(Duration.ofMinutes(1));
        if (records.isEmpty() && records.nextOffsets().isEmpty()) {
          throw new IllegalStateException(left + " scheduled records were not delivered");
        }
        records.forEach(each);
        left -= records.count();
      }
    }

    @Override
    public void close() {
      producer.close();
      consumer.close();
    }
  }

  private static Histogram lateness(Clients clients) {
    long startMs = System.currentTimeMillis() + 2_000;
    clients.schedule(1_000 * STEADY_SECONDS, it -> startMs + it);
    Histogram lateMs = new Histogram(3);
    clients.read(
        1_000 * STEADY_SECONDS,
        it ->
            lateMs.recordValue(
                System.currentTimeMillis()
                    - Long.parseLong(
                        new String(it.headers().lastHeader("schedule-at").value(), UTF_8))));
    return lateMs;
  }

  private static void burst(Session session, Clients clients, boolean counts) throws IOException {
    long dueMs = System.currentTimeMillis() + 20_000;
    clients.schedule(BURST, _ -> dueMs + ThreadLocalRandom.current().nextInt(1_000));
    try (AdminConnection admin = session.admin();
        LoadGenerator generator = session.generator()) {
      Uuid other = admin.createTopic("other-" + counts, 1);
      admin.awaitReady("other-" + counts, 1);
      long endOffset = admin.recordCount(TARGET.topic(), 1) + BURST;
      PacedLoad load = PacedLoad.on(generator, other);
      load.run(TimeUnit.SECONDS.toNanos(5), () -> false);
      var delivered =
          CompletableFuture.runAsync(
              () ->
                  Patience.await(
                      "the burst",
                      () -> {
                        LockSupport.parkNanos(100_000_000);
                        return clients.consumer.endOffsets(List.of(TARGET)).getOrDefault(TARGET, 0L)
                            >= endOffset;
                      }));
      double quietMs =
          load.run(TimeUnit.MILLISECONDS.toNanos(dueMs - System.currentTimeMillis()), () -> false);
      double busyMs = load.run(TimeUnit.MINUTES.toNanos(2), delivered::isDone);
      generator.drain();
      delivered.join();
      LongSummaryStatistics times = new LongSummaryStatistics();
      clients.read(BURST, it -> times.accept(it.timestamp()));
      if (counts) {
        session.record(Metric.SCHEDULE_BURST, (times.getMax() - dueMs) / 1e3);
        session.record(Metric.SCHEDULE_QUIET_P99, quietMs);
        session.record(Metric.SCHEDULE_BUSY_P99, busyMs);
      }
    }
  }

  private static void failOver(Session session, ThreeNodes nodes, Clients clients)
      throws IOException {
    BrokerProcess leader = nodes.node(0);
    long startMs = System.currentTimeMillis();
    clients.schedule(1, _ -> startMs);
    clients.read(1, _ -> {});
    long heapBytes = leader.liveHeapBytes();
    clients.schedule(10 * BURST, it -> startMs + TimeUnit.DAYS.toMillis(1) + it);
    MemoryRow.settle();
    session.record(Metric.SCHEDULE_HEAP, (leader.liveHeapBytes() - heapBytes) / 1e6);
    double leaderSeconds = leader.figures().cpuSeconds();
    double followerSeconds = nodes.node(2).figures().cpuSeconds();
    long endMs = System.currentTimeMillis() + 1_000 * STEADY_SECONDS;
    Patience.await("the idle time", () -> System.currentTimeMillis() >= endMs);
    session.record(
        Metric.SCHEDULE_IDLE_CPU,
        100 * (leader.figures().cpuSeconds() - leaderSeconds) / STEADY_SECONDS);
    session.record(
        Metric.SCHEDULE_FOLLOWER_CPU,
        100 * (nodes.node(2).figures().cpuSeconds() - followerSeconds) / STEADY_SECONDS);
    session.record(Metric.SCHEDULE_FAILOVER, secondsToFailOver(leader, clients));
  }

  private static double secondsToFailOver(BrokerProcess leader, Clients clients) {
    long killedNs = System.nanoTime();
    leader.kill();
    clients.schedule(1, _ -> System.currentTimeMillis());
    clients.read(1, _ -> {});
    return (System.nanoTime() - killedNs) / 1e9;
  }
}
