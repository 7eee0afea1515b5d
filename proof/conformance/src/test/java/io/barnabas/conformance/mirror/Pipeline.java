package io.barnabas.conformance.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Three applications: a producer of orders, a transactional copier from orders to invoices, and a
 * consumer group that reads the invoices. After moving to another cluster, they resume from their
 * committed offsets alone.
 */
final class Pipeline implements AutoCloseable {
  static final String ORDERS = "orders";
  static final String INVOICES = "invoices";
  static final int PARTITIONS = 3;
  private static final Duration POLL = Duration.ofMillis(200);

  private record Placed(int partition, long offset, String value) {
    static Placed of(RecordMetadata at, String value) {
      return new Placed(at.partition(), at.offset(), value);
    }
  }

  private interface Work {
    void run(Site site, Application self) throws Exception;
  }

  private static final class Application {
    final List<Placed> done = new CopyOnWriteArrayList<>();
    volatile boolean isStopped;
    Future<?> running = CompletableFuture.completedFuture(null);

    void start(Site site, Work work) {
      isStopped = false;
      FutureTask<?> task =
          new FutureTask<>(
              () -> {
                work.run(site, this);
                return null;
              });
      running = task;
      Thread.ofPlatform().daemon().start(task);
    }

    void stop() throws Exception {
      isStopped = true;
      running.get();
    }
  }

  private final Application writer = new Application();
  private final Application copier = new Application();
  private final Application reader = new Application();
  private final List<Application> all = List.of(writer, copier, reader);
  private Site current;

  void start(Site site) {
    current = site;
    writer.start(site, Pipeline::write);
    copier.start(site, Pipeline::copy);
    reader.start(site, Pipeline::read);
  }

  /** Waits until new orders have passed through the whole pipeline in each partition. */
  void awaitProgress() throws Exception {
    await(reader, writer.done.size() + 10 * PARTITIONS);
  }

  /** Stops the readers first, so that both groups have a backlog. */
  void stop() throws Exception {
    reader.stop();
    await(copier, reader.done.size() + 10);
    copier.stop();
    await(writer, copier.done.size() + 10);
    writer.stop();
  }

  /**
   * Asserts that every acknowledged record was read once, in order, and at its acknowledged offset.
   */
  void finishAndVerify() throws Exception {
    writer.stop();
    await(reader, writer.done.size());
    copier.stop();
    reader.stop();
    assertThat(stored(ORDERS)).isEqualTo(byPartition(writer));
    assertThat(stored(INVOICES)).isEqualTo(byPartition(copier)).isEqualTo(byPartition(reader));
    assertThat(current.topic(INVOICES).values()).isEqualTo(current.topic(ORDERS).values());
  }

  private List<Placed> stored(String topic) throws Exception {
    return current.topic(topic).read().stream()
        .map(it -> new Placed(it.partition(), it.offset(), it.value()))
        .toList();
  }

  private static List<Placed> byPartition(Application application) {
    return application.done.stream().sorted(Comparator.comparingInt(Placed::partition)).toList();
  }

  private void await(Application application, int records) throws Exception {
    current.await(
        () -> {
          if (all.stream().noneMatch(it -> it.running.state() == Future.State.FAILED)) {
            assertThat(application.done.size()).isGreaterThanOrEqualTo(records);
          }
        });
    for (Application each : all) {
      if (each.running.isDone()) {
        each.running.get();
      }
    }
  }

  private static void write(Site site, Application self) throws Exception {
    // linger.ms limits the produce rate.
    try (var producer = site.producer(Map.of("linger.ms", 40))) {
      while (!self.isStopped) {
        String value = "order " + self.done.size();
        self.done.add(
            Placed.of(
                producer
                    .send(new ProducerRecord<>(ORDERS, self.done.size() % PARTITIONS, null, value))
                    .get(),
                value));
      }
    }
  }

  @SuppressWarnings("removal") // TxnOffsetCommit has no member id in Kafka 2.1
  private static void copy(Site site, Application self) throws Exception {
    try (var producer =
            site.producer(Map.of("transactional.id", "copier", "compression.type", "lz4"));
        var consumer = site.consumer(Map.of("group.id", "copiers"))) {
      producer.initTransactions();
      consumer.assign(
          IntStream.range(0, PARTITIONS).mapToObj(it -> new TopicPartition(ORDERS, it)).toList());
      int attempts = 0;
      while (!self.isStopped) {
        ConsumerRecords<String, String> orders = consumer.poll(POLL);
        while (!orders.isEmpty()) {
          producer.beginTransaction();
          List<Placed> sent = send(producer, orders);
          producer.sendOffsetsToTransaction(
              orders.nextOffsets(), new ConsumerGroupMetadata("copiers"));
          if (++attempts % 3 != 0) {
            producer.commitTransaction();
            self.done.addAll(sent);
            break;
          }
          producer.abortTransaction();
        }
      }
    }
  }

  private static List<Placed> send(
      KafkaProducer<String, String> producer, ConsumerRecords<String, String> orders)
      throws Exception {
    List<Map.Entry<Future<RecordMetadata>, String>> pending = new ArrayList<>();
    for (ConsumerRecord<String, String> order : orders) {
      pending.add(
          Map.entry(
              producer.send(new ProducerRecord<>(INVOICES, order.partition(), null, order.value())),
              order.value()));
    }
    List<Placed> sent = new ArrayList<>();
    for (var each : pending) {
      sent.add(Placed.of(each.getKey().get(), each.getValue()));
    }
    return sent;
  }

  private static void read(Site site, Application self) {
    try (var consumer = site.consumer(Map.of("group.id", "readers"))) {
      consumer.subscribe(List.of(INVOICES));
      while (!self.isStopped) {
        ConsumerRecords<String, String> invoices = consumer.poll(POLL);
        invoices.forEach(it -> self.done.add(new Placed(it.partition(), it.offset(), it.value())));
        consumer.commitSync(invoices.nextOffsets());
      }
    }
  }

  @Override
  public void close() {
    all.forEach(it -> it.running.cancel(true));
  }
}
