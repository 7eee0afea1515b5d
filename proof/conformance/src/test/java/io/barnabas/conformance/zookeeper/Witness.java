package io.barnabas.conformance.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Writes records and creates topics all the time, and remembers which were acknowledged. */
final class Witness implements AutoCloseable {
  static final String TOPIC = "ledger";
  static final int PARTITIONS = 3;

  private final Installation cluster;
  private final Admin admin;
  private final KafkaProducer<String, String> producer;
  private final Set<String> records = ConcurrentHashMap.newKeySet();
  private final Set<String> topics = ConcurrentHashMap.newKeySet();
  private final AtomicInteger next = new AtomicInteger();
  private final ScheduledExecutorService clock = Executors.newScheduledThreadPool(2);

  Witness(Installation cluster) throws Exception {
    this.cluster = cluster;
    this.admin = cluster.admin();
    this.producer = Shop.producer(cluster, Map.of("request.timeout.ms", 3_000));
    admin
        .createTopics(
            List.of(
                new NewTopic(TOPIC, PARTITIONS, (short) 3)
                    .configs(Map.of("min.insync.replicas", "2"))))
        .all()
        .get();
    var _ = clock.scheduleWithFixedDelay(this::write, 0, 100, TimeUnit.MILLISECONDS);
    var _ = clock.scheduleWithFixedDelay(this::create, 0, 1_500, TimeUnit.MILLISECONDS);
  }

  private void write() {
    String value = "record " + next.incrementAndGet();
    var _ =
        producer.send(
            new ProducerRecord<>(TOPIC, value, value),
            (_, failure) -> note(records, value, failure));
  }

  private void create() {
    String name = "topic-" + next.incrementAndGet();
    var _ =
        admin
            .createTopics(List.of(new NewTopic(name, 1, (short) 2)))
            .all()
            .whenComplete((_, failure) -> note(topics, name, failure));
  }

  private static void note(Set<String> acknowledged, String what, Throwable failure) {
    if (failure == null) {
      acknowledged.add(what);
    }
  }

  /** Waits until every partition has taken a record. */
  void awaitRecords() throws Exception {
    for (int partition = 0; partition < PARTITIONS; partition++) {
      String value = "record " + next.incrementAndGet();
      producer.send(new ProducerRecord<>(TOPIC, partition, value, value)).get();
      records.add(value);
    }
  }

  /** Waits for new records and new topics. */
  void awaitProgress() throws Exception {
    int before = topics.size();
    cluster.await(() -> topics.size() > before + 1);
    awaitRecords();
  }

  /** Ends the traffic, and looks for all that was acknowledged. */
  void verify() {
    clock.close();
    producer.flush();
    assertThat(Shop.read(cluster, TOPIC, "auditors-" + next.incrementAndGet(), records))
        .doesNotHaveDuplicates();
    cluster.await(() -> admin.listTopics().names().get().containsAll(topics));
  }

  @Override
  public void close() {
    clock.shutdownNow();
    producer.close(Duration.ZERO);
    admin.close(Duration.ZERO);
  }
}
