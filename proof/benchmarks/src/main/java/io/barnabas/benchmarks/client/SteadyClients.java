package io.barnabas.benchmarks.client;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Runs Kafka producers at a fixed rate while consumer groups read the records. Sending does not
 * wait for responses, and latency counts from a record's scheduled send time, so a stall shows in
 * every record that it delays.
 */
public final class SteadyClients implements AutoCloseable {
  /** At high rates, waking up for each record would take CPU away from the broker. */
  private static final long MIN_PAUSE_NANOS = 500_000;

  private final String topic;
  private final List<KafkaProducer<byte[], byte[]>> producers;
  private final List<ReadingGroup> groups;
  private final JsonRecords records;
  private final Tally sent = new Tally();
  private final Tally answered = new Tally();
  private final Recorder ackNanos = new Recorder(3);
  private final Recorder endToEndNanos = new Recorder(3);
  private volatile @Nullable Exception failure;

  /**
   * The results of one run.
   *
   * @param rateShare the achieved rate, measured until the last record was consumed, divided by the
   *     target rate
   */
  public record Outcome(double rateShare, Histogram ackNanos, Histogram endToEndNanos) {
    public boolean heldRate() {
      return rateShare >= 0.97;
    }
  }

  /** Creates the topic and the clients. */
  public SteadyClients(Endpoint endpoint, String topic, int replicas, Traffic traffic) {
    this(
        endpoint,
        new NewTopic(topic, traffic.partitions(), (short) replicas),
        traffic,
        new JsonRecords());
  }

  public SteadyClients(Endpoint endpoint, NewTopic created, Traffic traffic, JsonRecords records) {
    this.topic = created.name();
    this.records = records;
    endpoint.create(created);
    producers =
        Stream.generate(() -> endpoint.producer(traffic.producerSettings()))
            .limit(traffic.producers())
            .toList();
    groups =
        IntStream.range(0, traffic.groups())
            .mapToObj(it -> new ReadingGroup(endpoint, topic, it, endToEndNanos))
            .toList();
  }

  /**
   * Writes from each producer to each partition, so that no measurement includes the cost of a
   * log's first record.
   */
  public void prime() {
    for (var producer : producers) {
      for (var partition : producer.partitionsFor(topic)) {
        var record = records.next(topic, System.nanoTime());
        send(
            producer,
            new ProducerRecord<>(topic, partition.partition(), record.key(), record.value()));
      }
    }
    drain();
    ackNanos.reset();
    endToEndNanos.reset();
  }

  /**
   * Sends the records scheduled within {@code time}, giving up after twice that time. Then waits
   * until every group has consumed the sent records.
   */
  public Outcome run(Duration time, int perSecond) {
    return run(time, perSecond, () -> false);
  }

  /** Like {@link #run(Duration, int)}, but stops sending once {@code isOver} holds. */
  public Outcome run(Duration time, int perSecond, BooleanSupplier isOver) {
    long startNanos = System.nanoTime();
    long total = time.toMillis() * perSecond / 1_000;
    long count = 0;
    for (long now = startNanos;
        count < total && now - startNanos < 2 * time.toNanos() && !isOver.getAsBoolean();
        now = System.nanoTime()) {
      long dueNanos = startNanos + (count + 1) * 1_000_000_000 / perSecond;
      if (dueNanos > now) {
        LockSupport.parkNanos(Math.max(dueNanos - now, MIN_PAUSE_NANOS));
      } else {
        send(producers.get((int) (count++ % producers.size())), records.next(topic, dueNanos));
      }
    }
    drain();
    return new Outcome(
        count * 1e9 / (System.nanoTime() - startNanos) / perSecond,
        ackNanos.getIntervalHistogram(),
        endToEndNanos.getIntervalHistogram());
  }

  private void send(KafkaProducer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record) {
    long dueNanos = JsonRecords.dueNanos(record.value());
    sent.add(dueNanos);
    var _ =
        producer.send(
            record,
            (_, error) -> {
              if (error != null) {
                failure = error;
              }
              ackNanos.recordValue(System.nanoTime() - dueNanos);
              answered.add(dueNanos);
            });
  }

  private void drain() {
    Patience.await("the acknowledgements of " + topic, () -> answered.hasAllOf(sent));
    if (failure != null) {
      throw new IllegalStateException("A record of " + topic + " was refused", failure);
    }
    Patience.await(
        "a group that misses records of " + topic,
        () -> groups.stream().allMatch(it -> it.hasAllOf(sent)));
  }

  @Override
  public void close() {
    groups.forEach(ReadingGroup::askToStop);
    producers.forEach(it -> it.close(Duration.ZERO));
    groups.forEach(ReadingGroup::awaitStop);
  }
}
