package io.barnabas.benchmarks.client;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Kafka's producer and consumer with default configs and acks=all, each on its own thread. A record
 * is 1 KB, half of it compressible, and starts with its scheduled send time.
 */
public final class OfficialClients implements AutoCloseable {
  public static final int VALUE_BYTES = 1_000;

  private static final int VALUES = 1_024;
  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(2);

  private final String topic;
  private final KafkaProducer<byte[], byte[]> producer;
  private final KafkaConsumer<byte[], byte[]> consumer;
  private final byte[][] values = new byte[VALUES][VALUE_BYTES];

  /**
   * What the consumer has received in one run.
   *
   * @param latencyNanos from when a record was due until it was received
   */
  public record Received(long records, double seconds, Histogram latencyNanos) {}

  public OfficialClients(String server, String topic, int partitions, String compression) {
    this.topic = topic;
    producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", server, "acks", "all", "compression.type", compression),
            new ByteArraySerializer(),
            new ByteArraySerializer());
    consumer =
        new KafkaConsumer<>(
            Map.of("bootstrap.servers", server),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer());
    consumer.assign(
        IntStream.range(0, partitions).mapToObj(it -> new TopicPartition(topic, it)).toList());
    consumer.assignment().forEach(consumer::position); // Resolve the log end before sending.
    SplittableRandom chance = new SplittableRandom(1);
    byte[] half = new byte[VALUE_BYTES / 2];
    for (byte[] value : values) {
      chance.nextBytes(half);
      System.arraycopy(half, 0, value, 0, half.length);
    }
  }

  /**
   * Produces for the given time, and waits until every record is consumed.
   *
   * @param perSecond the record rate, or infinity for no limit
   */
  public Received run(Duration time, double perSecond) {
    long startNanos = System.nanoTime();
    CompletableFuture<Long> sent =
        CompletableFuture.supplyAsync(
            () -> produce(startNanos, time.toNanos(), 1e9 / perSecond),
            work -> new Thread(work, "producer").start());
    Histogram latencyNanos = new Histogram(3);
    while (latencyNanos.getTotalCount() < sent.getNow(Long.MAX_VALUE)) {
      for (var record : consumer.poll(Duration.ofMillis(10))) {
        latencyNanos.recordValue(System.nanoTime() - ByteBuffer.wrap(record.value()).getLong());
      }
      if (System.nanoTime() - startNanos > time.toNanos() + PATIENCE_NANOS) {
        throw new IllegalStateException(topic + ": not all that was sent has come");
      }
    }
    return new Received(sent.join(), (System.nanoTime() - startNanos) / 1e9, latencyNanos);
  }

  private long produce(long startNanos, long nanos, double intervalNanos) {
    long count = 0;
    for (long now = startNanos; now - startNanos < nanos; now = System.nanoTime()) {
      long due = intervalNanos == 0 ? now : startNanos + (long) (count * intervalNanos);
      if (due > now) {
        LockSupport.parkNanos(Math.max(due - now, 500_000));
      } else {
        byte[] value = values[(int) (count++ % VALUES)];
        ByteBuffer.wrap(value).putLong(due);
        var _ = producer.send(new ProducerRecord<>(topic, value));
      }
    }
    producer.flush();
    return count;
  }

  @Override
  public void close() {
    producer.close();
    consumer.close();
  }
}
