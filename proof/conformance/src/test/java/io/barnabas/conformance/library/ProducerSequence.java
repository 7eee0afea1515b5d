package io.barnabas.conformance.library;

import static org.assertj.core.api.Assertions.catchThrowable;

import io.barnabas.test.TestCluster;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** A seeded random sequence of producer calls. Odd seeds use transactions. */
final class ProducerSequence {
  private final Transcript transcript = new Transcript();
  private final TestCluster cluster;
  private final Side side;
  private final Random random;
  private final String name;
  private final boolean isTransactional;
  private final Producer<String, String> producer;
  private int partitions = 2;
  private boolean isInTransaction;

  ProducerSequence(TestCluster cluster, Side side, int seed) {
    this.cluster = cluster;
    this.side = side;
    random = new Random(seed * 7919L);
    name = "producing-" + side + seed;
    isTransactional = seed % 2 == 1;
    cluster.createTopic(name, partitions);
    producer =
        side.producer(
            cluster,
            "linger.ms=0",
            "max.request.size=20000",
            (isTransactional ? "transactional.id=" : "client.id=") + name);
  }

  List<String> play() throws Exception {
    try (producer) {
      transcript.run("init", producer::initTransactions);
      for (int i = 0; i < 40; i++) {
        step();
      }
      if (isTransactional && random.nextBoolean()) {
        fence();
      }
      transcript.run("close", () -> producer.close(Duration.ofSeconds(60)));
      send("closed", new ProducerRecord<>(name, "late"));
    }
    transcript.ask(
        "written",
        () ->
            GuardedCluster.read(cluster, name).stream()
                .map(
                    one ->
                        Arrays.asList(
                            one.partition(),
                            one.key(),
                            one.value(),
                            one.timestamp(),
                            one.headers()))
                .toList());
    try (var consumer = Side.OFFICIAL.consumer(cluster, "group.id=" + name)) {
      transcript.ask(
          "offsets", () -> consumer.committed(Set.of(new TopicPartition(name, 0))).values());
    }
    return transcript.lines;
  }

  private void step() throws Exception {
    if (isTransactional && !isInTransaction && random.nextInt(8) > 0) {
      begin();
    }
    switch (random.nextInt(16)) {
      case 0 -> begin();
      case 1, 2 -> {
        if (transcript.run("commit", producer::commitTransaction)) {
          isInTransaction = false;
        } else {
          abort();
        }
      }
      case 3 -> abort();
      case 4 -> sendOffsets();
      case 5, 6 -> sendRefused();
      case 7 -> transcript.run("flush", producer::flush);
      case 8 ->
          transcript.ask(
              "partitionsFor",
              () -> producer.partitionsFor(random.nextBoolean() ? name : "forbidden").size());
      case 9 -> disturb();
      case 10 -> {
        producer.registerMetricForSubscription(DifferentialTest.METRIC);
        producer.unregisterMetricFromSubscription(DifferentialTest.METRIC);
        transcript.ask("instance", () -> producer.clientInstanceId(Duration.ZERO));
      }
      default -> send("good", good(random.nextBoolean() ? null : random.nextInt(partitions)));
    }
  }

  private void begin() {
    isInTransaction |= transcript.run("begin", producer::beginTransaction);
  }

  private void abort() {
    if (isInTransaction || !isTransactional) {
      transcript.run("abort", producer::abortTransaction);
      isInTransaction = false;
    }
  }

  private ProducerRecord<String, String> good(Integer partition) {
    var record =
        new ProducerRecord<>(
            name,
            partition,
            DifferentialTest.START_MS + random.nextInt(100),
            "k" + random.nextInt(9),
            random.nextInt(5) == 0 ? null : "v" + random.nextInt());
    record.headers().add("h", random.nextBoolean() ? null : new byte[] {1});
    return record;
  }

  /**
   * Sends at most one failing record per transaction, because the order in which two errors are
   * reported is unspecified.
   */
  private void sendRefused() {
    if ((isInTransaction && !hasFailed()) || !isTransactional) {
      switch (random.nextInt(4)) {
        case 0 -> send("forbidden", new ProducerRecord<>("forbidden", "v"));
        case 1 -> send("ill-named", new ProducerRecord<>("no name!", "v"));
        case 2 -> send("over max.request.size", new ProducerRecord<>(name, "v".repeat(30_000)));
        default ->
            send("over max.message.bytes", new ProducerRecord<>("narrow", "v".repeat(2_000)));
      }
      // Kafka's producer completes the future before it marks the transaction as failed.
      while (isInTransaction && !hasFailed()) {
        Thread.yield();
      }
    }
  }

  private boolean hasFailed() {
    return catchThrowable(producer::beginTransaction) instanceof KafkaException;
  }

  private void send(String kind, ProducerRecord<String, String> record) {
    List<String> heard = new CopyOnWriteArrayList<>();
    Callback callback =
        (written, why) ->
            heard.add(
                why == null ? describe(written) : why.getClass().getName() + written.offset());
    AtomicBoolean isTaken = new AtomicBoolean();
    transcript.ask(
        "send " + kind,
        () -> {
          Future<RecordMetadata> sent = producer.send(record, callback);
          isTaken.set(true);
          return describe(sent.get());
        });
    // Kafka's producer may queue a record and then throw. Its callback then runs at an
    // unpredictable time.
    transcript.ask("callback", () -> isTaken.get() || side == Side.ADAPTER ? heard : List.of());
  }

  /**
   * Omits the offset of transactional records, because the two transaction protocol versions write
   * different markers, which shift the offsets.
   */
  private String describe(RecordMetadata written) {
    return List.of(
            written.partition(),
            isTransactional ? 0 : written.offset(),
            written.timestamp(),
            written.serializedKeySize(),
            written.serializedValueSize())
        .toString();
  }

  @SuppressWarnings("removal")
  private void sendOffsets() {
    var member =
        List.of(
                new ConsumerGroupMetadata(name),
                new ConsumerGroupMetadata("forbidden"),
                new ConsumerGroupMetadata(name, 7, "evicted", Optional.empty()))
            .get(random.nextInt(4) % 3);
    transcript.run(
        "sendOffsets " + member.memberId(),
        () ->
            producer.sendOffsetsToTransaction(
                Map.of(
                    new TopicPartition(name, 0), new OffsetAndMetadata(random.nextInt(99), "note")),
                member));
  }

  private void disturb() throws Exception {
    if (random.nextInt(4) == 0) {
      transcript.run(
          "restart",
          () -> {
            cluster.stopNode(1);
            cluster.startNode(1);
          });
      return;
    }
    try (var admin = GuardedCluster.admin(cluster)) {
      admin.createPartitions(Map.of(name, NewPartitions.increaseTo(++partitions))).all().get();
    }
    send("to a new partition", good(partitions - 1));
  }

  private void fence() {
    abort();
    begin();
    send("good", good(0));
    try (var successor = side.producer(cluster, "transactional.id=" + name)) {
      successor.initTransactions();
    }
    transcript.run("fenced commit", producer::commitTransaction);
    transcript.run("fenced abort", producer::abortTransaction);
    begin();
  }
}
