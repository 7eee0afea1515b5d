package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.group.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes numbered transactions with Kafka's producer. Each includes an offset commit, and every
 * third is aborted.
 */
public final class TransactionalLoad implements AutoCloseable {
  static final String TOPIC = "orders";
  static final List<TopicPartition> PARTITIONS =
      IntStream.range(0, 3).mapToObj(it -> new TopicPartition(TOPIC, it)).toList();
  private static final String GROUP = "copiers";

  private final Map<String, Object> connection;
  private final List<String> committed = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> running;
  private volatile Thread thread;
  private volatile boolean isStopped;

  public TransactionalLoad(String servers) {
    this(Map.of("bootstrap.servers", servers));
  }

  public TransactionalLoad(Map<String, Object> connection) {
    this.connection = connection;
    running = CompletableFuture.runAsync(this::run, Thread.ofPlatform().daemon()::start);
  }

  @SuppressWarnings("removal") // to commit for a group without members
  private void run() {
    thread = Thread.currentThread();
    Map<String, Object> settings = new HashMap<>(connection);
    settings.putAll(
        Map.of("transactional.id", "load", "linger.ms", 100, "request.timeout.ms", 5_000));
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      for (int number = 0; !isStopped; number++) {
        String key = Integer.toString(number);
        producer.beginTransaction();
        List<Future<RecordMetadata>> sent =
            PARTITIONS.stream()
                .map(
                    it ->
                        producer.send(
                            new ProducerRecord<>(TOPIC, it.partition(), key, "x".repeat(5_000))))
                .toList();
        for (Future<RecordMetadata> record : sent) {
          record.get();
        }
        producer.sendOffsetsToTransaction(
            Map.of(PARTITIONS.getFirst(), new OffsetAndMetadata(number)),
            new ConsumerGroupMetadata(GROUP));
        if (number % 3 == 0) {
          producer.abortTransaction();
        } else {
          producer.commitTransaction();
          committed.add(key);
        }
      }
    } catch (InterruptedException | ExecutionException e) {
      throw new AssertionError(e);
    }
  }

  List<String> committed() {
    return List.copyOf(committed);
  }

  /** Stops the load after the cluster has died, by interrupting any blocked send or close. */
  void abandon() {
    isStopped = true;
    Eventually.holds(
        () -> {
          thread.interrupt();
          return running.isDone();
        },
        () -> "the producer's end");
  }

  /**
   * Fails on a stall. Each commit has its own deadline, because the rate depends on the machine.
   */
  public void awaitCommits(int count) {
    int before = committed.size();
    for (int more = 1; more <= count; more++) {
      int wanted = before + more;
      Eventually.holds(
          () -> running.getNow(null) == null && committed.size() >= wanted,
          () -> committed.size() + " commits");
    }
  }

  /**
   * Asserts that each partition has exactly the committed records, in order, and that the group's
   * offset comes from a committed transaction.
   */
  public void assertExactlyOnce() {
    List<String> expected = List.copyOf(committed);
    Map<String, Object> settings = new HashMap<>(connection);
    settings.putAll(
        Map.of(
            "group.id", GROUP, "enable.auto.commit", false, "isolation.level", "read_committed"));
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      for (TopicPartition partition : PARTITIONS) {
        consumer.assign(List.of(partition));
        consumer.seek(partition, 0);
        List<String> keys = new ArrayList<>();
        Eventually.holds(() -> readOn(consumer, keys, expected.size()), () -> keys);
        assertThat(keys.subList(0, expected.size())).isEqualTo(expected);
      }
      long offset =
          consumer.committed(Set.of(PARTITIONS.getFirst())).get(PARTITIONS.getFirst()).offset();
      assertThat(offset)
          .isGreaterThanOrEqualTo(Long.parseLong(expected.getLast()))
          .matches(it -> it % 3 != 0);
    }
  }

  /**
   * Polls without pausing while records arrive, because a fetch returns one segment and there are
   * hundreds.
   */
  private static boolean readOn(
      KafkaConsumer<String, String> consumer, List<String> keys, int count) {
    while (keys.size() < count) {
      ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(1));
      if (records.isEmpty()) {
        return false;
      }
      records.forEach(it -> keys.add(it.key()));
    }
    return true;
  }

  @Override
  public void close() {
    isStopped = true;
    running.join();
  }
}
