package io.barnabas.simulator.cost;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.produce.BatchProducer;
import io.barnabas.client.produce.ProducerConfig;
import io.barnabas.client.produce.SerializedRecord;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.Watch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Offers records at a fixed rate to random partitions, as keys would spread them. While the buffer
 * is full it waits, and then catches up.
 */
final class SteadyProducer {
  static final int RECORD_BYTES = 8_000;

  private final ByteBuffer value = ByteBuffer.allocate(RECORD_BYTES);
  private final Shard shard;
  private final BatchProducer producer;
  private final TopicView topic;
  private final SeededRandomness keys;
  private final Watch watch;
  private final LongConsumer onAcknowledged;
  private int nextPartition;
  private double dueRecords;
  private int unacknowledged;

  /**
   * @param onAcknowledged gets each record's latency in nanoseconds
   */
  SteadyProducer(
      ClientProcess client,
      TopicView topic,
      SeededRandomness keys,
      Watch watch,
      LongConsumer onAcknowledged) {
    this.shard = client.shard();
    this.topic = topic;
    this.keys = keys;
    this.watch = watch;
    this.onAcknowledged = onAcknowledged;
    this.producer =
        new BatchProducer(
            shard,
            client.brokers(),
            client.topics(),
            client.retries(),
            ProducerConfig.from(new ClientProperties(Map.of())),
            shard.randomness()::nextInt);
  }

  /** Sends one record to each partition, because a log's first append creates its files. */
  void prime() {
    for (int partition = 0; partition < topic.partitions().size(); partition++) {
      if (!trySend(partition)) {
        throw new Violation("The producer's buffer does not hold a batch for each partition");
      }
    }
  }

  boolean isIdle() {
    return unacknowledged == 0;
  }

  void offer(double bytesPerSecond) {
    dueRecords += bytesPerSecond / 1_000 / RECORD_BYTES;
    while (dueRecords >= 1 && trySend(nextPartition)) {
      dueRecords--;
      nextPartition = keys.nextInt(topic.partitions().size());
    }
    Timer _ = shard.timers().schedule(1, () -> offer(bytesPerSecond));
  }

  private boolean trySend(int partition) {
    long sentNs = shard.clock().monotonicNs();
    SerializedRecord record =
        new SerializedRecord(
            shard.clock().wallMs(),
            null,
            value.duplicate(),
            List.of(),
            (_, failure) -> watch.guard(() -> onCompletion(sentNs, failure)));
    if (producer.trySend(topic, partition, record) == null) {
      return false;
    }
    unacknowledged++;
    return true;
  }

  private void onCompletion(long sentNs, @Nullable ClientException failure) {
    if (failure != null) {
      throw failure;
    }
    unacknowledged--;
    onAcknowledged.accept(shard.clock().monotonicNs() - sentNs);
  }
}
