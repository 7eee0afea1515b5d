package io.barnabas.benchmarks.client;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;

/** One Kafka consumer with default settings that reads a topic from its start, at full speed. */
public final class Replay implements AutoCloseable {
  private final CompletableFuture<Double> bytesPerSecond;
  private volatile boolean isClosed;

  public Replay(Endpoint endpoint, String topic, long records) {
    bytesPerSecond =
        CompletableFuture.supplyAsync(
            () -> read(endpoint, topic, records), Thread.ofPlatform().daemon()::start);
  }

  private double read(Endpoint endpoint, String topic, long records) {
    try (var consumer = endpoint.consumer(Map.of("auto.offset.reset", "earliest"))) {
      consumer.assign(
          consumer.partitionsFor(topic).stream()
              .map(it -> new TopicPartition(topic, it.partition()))
              .toList());
      long startNanos = System.nanoTime();
      long bytes = 0;
      for (long left = records; left > 0 && !isClosed; ) {
        for (var record : consumer.poll(Duration.ofMillis(100))) {
          bytes += record.serializedValueSize();
          left--;
        }
      }
      return bytes * 1e9 / (System.nanoTime() - startNanos);
    }
  }

  /** Returns the bytes per second until now, or until the topic's end. */
  public double stop() {
    isClosed = true;
    return bytesPerSecond.join();
  }

  @Override
  public void close() {
    stop();
  }
}
