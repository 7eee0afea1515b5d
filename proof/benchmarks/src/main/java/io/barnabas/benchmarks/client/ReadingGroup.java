package io.barnabas.benchmarks.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.WakeupException;

/** A consumer group of one member, on a thread of its own. */
final class ReadingGroup {
  private final KafkaConsumer<byte[], byte[]> consumer;
  private final Tally received = new Tally();
  private final CompletableFuture<Void> reading;
  private volatile boolean isAssigned;

  ReadingGroup(Endpoint endpoint, String topic, int number, Recorder latencyNanos) {
    consumer =
        endpoint.consumer(
            Map.of("group.id", topic + "-" + number, "auto.offset.reset", "earliest"));
    consumer.subscribe(List.of(topic));
    reading =
        CompletableFuture.runAsync(
            () -> read(latencyNanos), work -> new Thread(work, "group-" + number).start());
  }

  private void read(Recorder latencyNanos) {
    try (consumer) {
      while (true) {
        for (var record : consumer.poll(Duration.ofMillis(500))) {
          long dueNanos = JsonRecords.dueNanos(record.value());
          latencyNanos.recordValue(System.nanoTime() - dueNanos);
          received.add(dueNanos);
        }
        if (!isAssigned && !consumer.assignment().isEmpty()) {
          isAssigned = true;
        }
      }
    } catch (WakeupException stopped) {
      // wakeup() is the only way to stop the poll loop.
    }
  }

  /** Throws if the consumer has failed. */
  boolean hasAllOf(Tally sent) {
    if (reading.isDone()) {
      reading.join();
    }
    return isAssigned && received.hasAllOf(sent);
  }

  void askToStop() {
    consumer.wakeup();
  }

  void awaitStop() {
    reading.join();
  }
}
