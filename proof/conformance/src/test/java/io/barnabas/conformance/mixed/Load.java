package io.barnabas.conformance.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/**
 * Keeps official clients at work: a producer writes numbers with acks=all, a member of a consumer
 * group copies them in transactions, and a member of a classic group reads the copies. Each number
 * has to arrive once, in its order.
 */
final class Load implements AutoCloseable {
  static final int PARTITIONS = 3;

  private static final int PATIENCE_MS = 180_000;
  private static final Duration PACE = Duration.ofMillis(200);

  private final MixedCluster cluster;
  private final AtomicInteger sent = new AtomicInteger();
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
  private final List<Thread> threads = new ArrayList<>();

  /** Of each partition by offset: a member that joins again may read an offset twice. */
  private final List<Map<Long, Integer>> arrived =
      Stream.<Map<Long, Integer>>generate(ConcurrentSkipListMap::new).limit(PARTITIONS).toList();

  private volatile boolean isWriting = true;
  private volatile boolean isOpen = true;

  private Load(MixedCluster cluster) {
    this.cluster = cluster;
  }

  static Load start(MixedCluster cluster) {
    cluster.createTopic("numbers", PARTITIONS);
    cluster.createTopic("copies", PARTITIONS);
    Load load = new Load(cluster);
    load.run(load::write);
    load.run(load::copy);
    load.run(load::read);
    return load;
  }

  private void run(ThrowingCallable client) {
    threads.add(
        Thread.ofPlatform()
            .daemon()
            .start(
                () ->
                    Optional.ofNullable(Assertions.catchThrowable(client))
                        .ifPresent(failures::add)));
  }

  static KafkaProducer<Integer, Integer> producer(MixedCluster cluster, Map<String, Object> own) {
    Map<String, Object> configs = new HashMap<>(own);
    configs.putAll(
        Map.of(
            "bootstrap.servers",
            cluster.bootstrapServers(),
            "acks",
            "all",
            "max.block.ms",
            PATIENCE_MS,
            "delivery.timeout.ms",
            PATIENCE_MS,
            "transaction.timeout.ms",
            900_000));
    return new KafkaProducer<>(configs, new IntegerSerializer(), new IntegerSerializer());
  }

  static KafkaConsumer<Integer, Integer> consumer(MixedCluster cluster, Map<String, Object> own) {
    Map<String, Object> configs = new HashMap<>(own);
    configs.putAll(
        Map.of(
            "bootstrap.servers",
            cluster.bootstrapServers(),
            "isolation.level",
            "read_committed",
            "auto.offset.reset",
            "earliest",
            "default.api.timeout.ms",
            PATIENCE_MS));
    return new KafkaConsumer<>(configs, new IntegerDeserializer(), new IntegerDeserializer());
  }

  private void write() throws InterruptedException {
    try (var producer = producer(cluster, Map.of("compression.type", "lz4"))) {
      while (isWriting) {
        for (int i = 0; i < 30; i++) {
          int number = sent.getAndIncrement();
          producer.send(
              new ProducerRecord<>("numbers", number % PARTITIONS, null, number),
              (_, failure) -> Optional.ofNullable(failure).ifPresent(failures::add));
        }
        Thread.sleep(PACE);
      }
    }
  }

  /** Every fourth transaction is aborted. The copier then goes on where its coordinator says. */
  private void copy() throws InterruptedException {
    try (var producer = producer(cluster, Map.of("transactional.id", "copier"));
        var consumer =
            consumer(
                cluster,
                Map.of(
                    "group.id",
                    "copiers",
                    "group.protocol",
                    "consumer",
                    "enable.auto.commit",
                    false,
                    "max.poll.records",
                    100_000))) {
      producer.initTransactions();
      consumer.subscribe(List.of("numbers"));
      for (int round = 1; isOpen; round++) {
        Thread.sleep(PACE);
        ConsumerRecords<Integer, Integer> records = consumer.poll(PACE);
        if (records.isEmpty()) {
          continue;
        }
        producer.beginTransaction();
        records.forEach(
            it -> producer.send(new ProducerRecord<>("copies", it.partition(), null, it.value())));
        producer.flush();
        if (!sendOffsets(producer, consumer, records) || round % 4 == 0) {
          producer.abortTransaction();
          rewind(consumer);
        } else {
          producer.commitTransaction();
        }
      }
    }
  }

  /** False where the group has gone on to another epoch since the records were read. */
  private static boolean sendOffsets(
      KafkaProducer<?, ?> producer, KafkaConsumer<?, ?> consumer, ConsumerRecords<?, ?> records) {
    try {
      producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
      return true;
    } catch (CommitFailedException _) {
      return false;
    }
  }

  private static void rewind(KafkaConsumer<Integer, Integer> consumer) {
    var committed = consumer.committed(consumer.assignment());
    consumer
        .assignment()
        .forEach(
            it -> consumer.seek(it, committed.get(it) == null ? 0 : committed.get(it).offset()));
  }

  private void read() {
    try (var consumer =
        consumer(cluster, Map.of("group.id", "readers", "group.protocol", "classic"))) {
      consumer.subscribe(List.of("copies"));
      while (isOpen) {
        consumer.poll(PACE).forEach(it -> arrived.get(it.partition()).put(it.offset(), it.value()));
      }
    }
  }

  /** The count of the numbers so far. */
  int sent() {
    return sent.get();
  }

  /** Waits until numbers have arrived that are not sent yet. */
  void awaitProgress() {
    awaitArrival(sent.get() + PARTITIONS);
  }

  private void awaitArrival(int count) {
    cluster.await(
        () -> {
          if (failures.isEmpty()) {
            assertThat(arrived.stream().map(Map::size)).allMatch(it -> it >= count / PARTITIONS);
          }
        });
    if (!failures.isEmpty()) {
      throw new AssertionError("A client has failed", failures.peek());
    }
  }

  /** Writes no more, and checks all that was written. */
  void assertNothingLost() throws InterruptedException {
    isWriting = false;
    threads.getFirst().join();
    awaitArrival(sent.get());
    for (int partition = 0; partition < PARTITIONS; partition++) {
      assertThat(List.copyOf(arrived.get(partition).values()))
          .isEqualTo(
              Stream.iterate(partition, it -> it < sent.get(), it -> it + PARTITIONS).toList());
    }
  }

  @Override
  public void close() throws InterruptedException {
    isWriting = false;
    isOpen = false;
    for (Thread thread : threads) {
      if (!thread.join(Duration.ofSeconds(5))) {
        thread.interrupt();
      }
    }
  }
}
