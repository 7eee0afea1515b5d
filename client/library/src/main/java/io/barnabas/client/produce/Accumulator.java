package io.barnabas.client.produce;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.network.LoopFuture;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.record.CompressionType;
import io.barnabas.record.RecordBatchBuilder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Gathers records in batches, one queue for each partition, within the memory there is. Never
 * waits. Any thread.
 */
final class Accumulator {
  private final ProducerConfig config;
  private final BufferMemory memory;
  private final Shard shard;
  private final IntUnaryOperator randomBelow;
  private final Consumer<PartitionQueue> onReady;
  private final Map<TopicPartition, PartitionQueue> queues = new ConcurrentHashMap<>();
  private final CompressionRatios ratios = new CompressionRatios();
  private final Map<String, StickyPartition> sticky = new ConcurrentHashMap<>();

  /**
   * @param randomBelow gives a number from 0 up to, not including, the one it is given
   * @param onReady is told when a queue has a new batch, and when one is full
   */
  Accumulator(
      ProducerConfig config,
      BufferMemory memory,
      Shard shard,
      IntUnaryOperator randomBelow,
      Consumer<PartitionQueue> onReady) {
    this.config = config;
    this.memory = memory;
    this.shard = shard;
    this.randomBelow = randomBelow;
    this.onReady = onReady;
  }

  /** What a batch that begins with the record is counted with, at most. */
  int maxBatchBytes(SerializedRecord record) {
    return Math.max(config.batching().grownBatchBytes(), record.maxBytes());
  }

  /**
   * Adds a record to its partition's last batch, or to a new one.
   *
   * @param partition an index, or one of the constants of {@link Partitioner}
   * @return null if there is no memory for a new batch
   */
  @Nullable Sent add(TopicView topic, int partition, SerializedRecord record) {
    boolean mayMoveOn = partition == Partitioner.ANY_BY_BATCH;
    while (true) {
      StickyPartition chosen = partition < 0 ? stickyOf(topic) : null;
      PartitionQueue queue = chosen == null ? queue(topic, partition) : chosen.queue();
      Addition addition;
      synchronized (queue) {
        if (chosen != null && chosen.isLeft()) {
          continue; // another thread has moved on
        }
        if (chosen != null && queue.partition().partition() >= topic.partitions().size()) {
          moveOn(topic, chosen); // it was of a deleted topic of the same name
          continue;
        }
        if (mayMoveOn && chosen != null && !hasRoom(queue, record)) {
          mayMoveOn = false;
          moveOn(topic, chosen);
          continue;
        }
        addition = add(queue, record);
        if (chosen != null && partition == Partitioner.ANY && addition.sent() != null) {
          moveOnIfDone(topic, chosen, addition.bytes(), queue.areAllFull());
        }
      }
      if (addition.isNews()) {
        onReady.accept(queue);
      }
      return addition.sent();
    }
  }

  void endBatches(TopicView topic) {
    for (TopicPartition partition : topic.topicPartitions()) {
      PartitionQueue queue = queues.get(partition);
      if (queue != null) {
        synchronized (queue) {
          Batch open = queue.open();
          if (open != null) {
            open.markFull();
          }
        }
      }
    }
  }

  private PartitionQueue queue(TopicView topic, int index) {
    return queues.computeIfAbsent(new TopicPartition(topic.name(), index), PartitionQueue::new);
  }

  /** A batch that is only begun takes all; so does a partition without any. */
  private static boolean hasRoom(PartitionQueue queue, SerializedRecord record) {
    Batch open = queue.open();
    return open == null || open.hasRoomFor(record.maxBytes());
  }

  /** What came of it, how much larger the batch is now, and whether the shard has to know. */
  private record Addition(@Nullable Sent sent, int bytes, boolean isNews) {}

  private Addition add(PartitionQueue queue, SerializedRecord record) {
    Batch open = queue.open();
    int before = open == null ? 0 : open.expectedBytes();
    Sent sent = open == null ? null : addTo(open, record);
    if (open != null && sent != null) {
      return new Addition(sent, open.expectedBytes() - before, open.isFull());
    }
    int bytes = Math.max(record.maxBytes(), queue.nextBatchBytes(config.batching()));
    if (!memory.tryReserve(bytes)) {
      return new Addition(null, 0, false);
    }
    Batch batch = newBatch(queue, bytes);
    queue.add(batch);
    return new Addition(addTo(batch, record), batch.expectedBytes(), true);
  }

  private static @Nullable Sent addTo(Batch batch, SerializedRecord record) {
    Sent sent = batch.add(record.timestampMs(), record.key(), record.value(), record.headers());
    if (sent != null && record.callback() != null) {
      batch.tell(sent, record.callback());
    }
    return sent;
  }

  private Batch newBatch(PartitionQueue queue, int bytes) {
    TopicPartition partition = queue.partition();
    RecordBatchBuilder records =
        config.newBatch().expecting(queue.lastBytes() > bytes / 4 ? bytes : 0);

    boolean isPlain = config.compression() == CompressionType.NONE;
    double ratio = isPlain ? 1 : ratios.expected(partition.topic());
    Batch batch =
        new Batch(
            partition, records, bytes, ratio, shard.clock().monotonicNs(), new LoopFuture<>(shard));
    CompletionStage<Batch.Place> written = batch.written();
    Stages.whenDone(
        written,
        (ignored, failure) -> {
          memory.release(bytes);
          if (!isPlain && failure == null) {
            ratios.observed(partition.topic(), batch.ratio());
          }
        });
    return batch;
  }

  private StickyPartition stickyOf(TopicView topic) {
    StickyPartition known = sticky.get(topic.name());
    return known == null ? sticky.computeIfAbsent(topic.name(), ignored -> next(topic)) : known;
  }

  private void moveOnIfDone(
      TopicView topic, StickyPartition current, int bytes, boolean areBatchesFull) {
    if (current.isDoneAfter(bytes, config.batching().batchBytes(), areBatchesFull)) {
      moveOn(topic, current);
    }
  }

  private void moveOn(TopicView topic, StickyPartition current) {
    sticky.put(topic.name(), next(topic));
    current.leave();
  }

  /**
   * A random partition that has a leader; the less waits for it, the likelier. So brokers that
   * answer fast get more.
   */
  private StickyPartition next(TopicView topic) {
    List<PartitionView> led = topic.partitions().stream().filter(PartitionView::hasLeader).toList();
    List<PartitionView> choice = led.isEmpty() ? topic.partitions() : led;
    int[] waiting = choice.stream().mapToInt(one -> waiting(topic.name(), one)).toArray();
    int most = Arrays.stream(waiting).max().orElse(0);
    int sum = Arrays.stream(waiting).map(size -> most + 1 - size).sum();
    int left = randomBelow.applyAsInt(sum);
    int chosen = 0;
    while (left >= most + 1 - waiting[chosen]) {
      left -= most + 1 - waiting[chosen++];
    }
    return new StickyPartition(queue(topic, choice.get(chosen).index()));
  }

  /** Read without its monitor: a size that is a little old does no harm. */
  private int waiting(String topic, PartitionView partition) {
    PartitionQueue queue = queues.get(new TopicPartition(topic, partition.index()));
    return queue == null ? 0 : queue.size();
  }
}
