package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Measures five open consoles on a cluster with 10,000 topics and 5,000 groups of 30 partitions
 * each. A quarter of the groups lag. One group commits constantly, so that every lag check rereads
 * all groups.
 */
record ConsoleRow() implements Row {
  private static final int TOPICS = 10_000;
  private static final int GROUPS = 5_000;
  private static final int PARTITIONS = 3;
  private static final int TOPICS_OF_GROUP = 10;
  private static final int TOPICS_AT_ONCE = 500;
  private static final int SECONDS = 60;

  /** The requests that each of the five pages sends every five seconds. */
  private static final List<List<String>> PAGES =
      List.of(
          List.of("/api/overview?fold=true"),
          List.of("/api/topics?rows=50&sort=bytes&down=true"),
          List.of("/api/groups?rows=50&sort=lag&down=true"),
          List.of("/api/groups/group-7?rows=50", "/api/groups/group-7/history?totals=true"),
          List.of("/api/topics/topic-7?rows=1", "/api/topics/topic-7/consumers?rows=50"));

  private record Window(
      double cpuPercent, LongSummaryStatistics nanos, LongSummaryStatistics bytes) {}

  @Override
  public String name() {
    return "console";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (!(session.contestant() instanceof Barnabas)) {
      return;
    }
    int port = BrokerProcess.freePort();
    try (BrokerProcess broker =
            BrokerProcess.start(session.contestant().with("console.port=" + port), session.data());
        Admin admin = Admin.create(clientOf(broker))) {
      fill(broker, admin);
      Window _ = run(broker, admin, port, List.of());
      Window first = run(broker, admin, port, PAGES);
      Window _ = run(broker, admin, port, PAGES);
      Window open = run(broker, admin, port, PAGES);
      session.record(Metric.CONSOLE_CLOSED_CPU, run(broker, admin, port, List.of()).cpuPercent());
      session.record(Metric.CONSOLE_OPEN_CPU, open.cpuPercent());
      session.record(Metric.CONSOLE_FIRST, first.nanos().getMax() / 1e6);
      session.record(Metric.CONSOLE_SLOWEST, open.nanos().getMax() / 1e6);
      session.record(Metric.CONSOLE_LARGEST, open.bytes().getMax() / 1e3);
    }
  }

  private static Map<String, Object> clientOf(BrokerProcess broker) {
    return Map.of("bootstrap.servers", "127.0.0.1:" + broker.address().getPort());
  }

  private static void fill(BrokerProcess broker, Admin admin) {
    for (int from = 0; from < TOPICS; from += TOPICS_AT_ONCE) {
      await(
          admin
              .createTopics(
                  IntStream.range(from, from + TOPICS_AT_ONCE)
                      .mapToObj(it -> new NewTopic("topic-" + it, PARTITIONS, (short) 1))
                      .toList())
              .all());
    }
    try (var producer =
        new KafkaProducer<>(clientOf(broker), new StringSerializer(), new StringSerializer())) {
      for (int topic = 0; topic < TOPICS; topic += 4 * TOPICS_OF_GROUP) {
        var _ = producer.send(new ProducerRecord<>("topic-" + topic, "unread"));
      }
    }
    IntStream.range(0, GROUPS).forEach(group -> commit(admin, group, 0));
  }

  private static void commit(Admin admin, int group, long offset) {
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    for (int at = 0; at < TOPICS_OF_GROUP * PARTITIONS; at++) {
      offsets.put(
          new TopicPartition(
              "topic-" + (group * TOPICS_OF_GROUP + at / PARTITIONS) % TOPICS, at % PARTITIONS),
          new OffsetAndMetadata(offset));
    }
    await(admin.alterConsumerGroupOffsets("group-" + group, offsets).all());
  }

  private static void await(KafkaFuture<Void> future) {
    future.toCompletionStage().toCompletableFuture().join();
  }

  private static Window run(BrokerProcess broker, Admin admin, int port, List<List<String>> pages)
      throws IOException {
    LongSummaryStatistics nanos = new LongSummaryStatistics();
    LongSummaryStatistics bytes = new LongSummaryStatistics();
    double cpuBefore = broker.figures().cpuSeconds();
    long startNs = System.nanoTime();
    for (int second = 1; second <= SECONDS; second++) {
      commit(admin, 1, second);
      for (String path : pages.isEmpty() ? List.<String>of() : pages.get(second % pages.size())) {
        long askedNs = System.nanoTime();
        bytes.accept(sizeOf(URI.create("http://localhost:" + port + path)));
        nanos.accept(System.nanoTime() - askedNs);
      }
      long dueNs = startNs + TimeUnit.SECONDS.toNanos(second);
      while (System.nanoTime() < dueNs) {
        LockSupport.parkNanos(dueNs - System.nanoTime());
      }
    }
    return new Window(
        100e9 * (broker.figures().cpuSeconds() - cpuBefore) / (System.nanoTime() - startNs),
        nanos,
        bytes);
  }

  /** The size of a response before its compression. */
  private static int sizeOf(URI address) throws IOException {
    URLConnection connection = address.toURL().openConnection();
    connection.setRequestProperty("Accept-Encoding", "gzip");
    try (InputStream body =
        connection.getContentEncoding() == null
            ? connection.getInputStream()
            : new GZIPInputStream(connection.getInputStream())) {
      return body.readAllBytes().length;
    }
  }
}
