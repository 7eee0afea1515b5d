package io.barnabas.conformance.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RetriableException;

/**
 * A producer and two share consumers on three brokers. The consumers release every seventh record
 * once and reject every fiftieth. A third consumer reads the dead letters.
 */
public final class ShareLoad implements AutoCloseable {
  private static final int PARTITIONS = 6;
  private static final String DEAD_LETTERS = "dlq.jobs";

  private final ShareClients jobs;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> workers = new ArrayList<>();
  private final Set<Integer> produced = ConcurrentHashMap.newKeySet();
  private final Set<Integer> handled = ConcurrentHashMap.newKeySet();
  private final Set<Integer> confirmed = ConcurrentHashMap.newKeySet();
  private final Set<Integer> deliveredAfterConfirmation = ConcurrentHashMap.newKeySet();
  private final Map<Integer, Integer> confirmedByPartition = new ConcurrentHashMap<>();
  private volatile boolean isProducing = true;
  private volatile boolean isConsuming = true;

  public ShareLoad(Admin admin, String bootstrapServers) throws Exception {
    jobs = new ShareClients(bootstrapServers, "jobs");
    var dead = new ShareClients(bootstrapServers, DEAD_LETTERS);
    admin
        .createTopics(
            List.of(
                new NewTopic(jobs.name(), PARTITIONS, (short) 3),
                new NewTopic(DEAD_LETTERS, 2, (short) 3)
                    .configs(Map.of("errors.deadletterqueue.group.enable", "true"))))
        .all()
        .get();
    jobs.configure(
        admin,
        Map.of(
            "errors.deadletterqueue.topic.name",
            DEAD_LETTERS,
            "errors.deadletterqueue.copy.record.enable",
            "true"));
    dead.configure(admin, Map.of());
    workers.add(threads.submit(this::produce));
    workers.add(threads.submit(() -> consume(jobs, this::work)));
    workers.add(threads.submit(() -> consume(jobs, this::work)));
    workers.add(threads.submit(() -> consume(dead, this::bury)));
  }

  private Void produce() throws Exception {
    try (var producer = jobs.producer(Map.of())) {
      for (int number = 0; isProducing; ) {
        Map<Integer, Future<?>> sent = new HashMap<>();
        for (int i = 0; i < 2 * PARTITIONS; i++, number++) {
          sent.put(
              number,
              producer.send(
                  new ProducerRecord<>(jobs.name(), number % PARTITIONS, null, "" + number)));
        }
        for (var one : sent.entrySet()) {
          one.getValue().get();
          produced.add(one.getKey());
        }
      }
    }
    return null;
  }

  private void consume(ShareClients clients, Consumer<KafkaShareConsumer<String, String>> step) {
    try (var member = clients.member(Map.of())) {
      while (isConsuming) {
        try {
          step.accept(member);
        } catch (RetriableException e) {
          // A commit has timed out during a failover; its records count as not confirmed.
        }
      }
    }
  }

  private void work(KafkaShareConsumer<String, String> member) {
    ConsumerRecords<String, String> records = member.poll(Duration.ofMillis(200));
    List<ConsumerRecord<String, String>> accepted = new ArrayList<>();
    for (ConsumerRecord<String, String> record : records) {
      int number = Integer.parseInt(record.value());
      if (confirmed.contains(number)) {
        deliveredAfterConfirmation.add(number);
      }
      if (number % 50 == 0) {
        member.acknowledge(record, AcknowledgeType.REJECT);
      } else if (number % 7 == 0 && record.deliveryCount().orElseThrow() == 1) {
        member.acknowledge(record, AcknowledgeType.RELEASE);
      } else {
        handled.add(number);
        accepted.add(record);
        member.acknowledge(record, AcknowledgeType.ACCEPT);
      }
    }
    member
        .commitSync(Duration.ofSeconds(30))
        .forEach(
            (partition, failure) -> {
              if (failure.isEmpty()) {
                accepted.stream()
                    .filter(it -> it.partition() == partition.partition())
                    .forEach(this::confirm);
              }
            });
  }

  private void confirm(ConsumerRecord<String, String> record) {
    confirmed.add(Integer.valueOf(record.value()));
    confirmedByPartition.merge(record.partition(), 1, Integer::sum);
  }

  private void bury(KafkaShareConsumer<String, String> member) {
    for (ConsumerRecord<String, String> letter : member.poll(Duration.ofMillis(200))) {
      handled.add(Integer.valueOf(letter.value()));
      member.acknowledge(letter);
    }
  }

  /** Waits until more accepts have been confirmed in every partition. */
  public void awaitProgress() throws Exception {
    Map<Integer, Integer> before = Map.copyOf(confirmedByPartition);
    awaitWorkers(
        () ->
            IntStream.range(0, PARTITIONS)
                .allMatch(
                    it ->
                        confirmedByPartition.getOrDefault(it, 0) > before.getOrDefault(it, 0) + 20),
        () -> before + " to " + confirmedByPartition);
  }

  /**
   * Asserts that every record is accepted or dead-lettered, and that none is redelivered after a
   * confirmed accept.
   */
  public void assertPromisesKept() throws Exception {
    isProducing = false;
    workers.getFirst().get();
    awaitWorkers(
        () -> handled.containsAll(produced),
        () -> produced.stream().filter(it -> !handled.contains(it)).limit(50).toList());
    assertThat(deliveredAfterConfirmation).isEmpty();
  }

  private void awaitWorkers(BooleanSupplier condition, Supplier<?> seen) throws Exception {
    await(() -> condition.getAsBoolean() || workers.stream().anyMatch(ShareLoad::hasFailed), seen);
    for (Future<?> worker : workers) {
      if (hasFailed(worker)) {
        worker.get();
      }
    }
  }

  private static boolean hasFailed(Future<?> worker) {
    return worker.state() == Future.State.FAILED;
  }

  /**
   * Waits longer than the lock duration, because a fetch whose response was lost may have locked
   * records.
   */
  public static void await(BooleanSupplier condition, Supplier<?> seen) {
    long endNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > endNs) {
        throw new AssertionError("Not in time: " + seen.get());
      }
      LockSupport.parkNanos(50_000_000);
    }
  }

  @Override
  public void close() {
    isProducing = false;
    isConsuming = false;
    threads.shutdownNow();
    threads.close();
  }
}
