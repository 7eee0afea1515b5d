package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Retries;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.environment.Shard;
import java.util.concurrent.CompletionStage;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Sends serialized records, and never waits: what {@link Producer} does with threads that may wait,
 * the simulator does without any.
 *
 * <p>Internal: applications have no use for it.
 */
public final class BatchProducer {
  private final Shard shard;
  private final Topics topics;
  private final BufferMemory memory;
  private final Accumulator accumulator;
  private final Sender sender;

  /**
   * A producer whose work is done on the shard.
   *
   * @param randomBelow gives a number from 0 up to, not including, the one it is given; any thread
   */
  public BatchProducer(
      Shard shard,
      Brokers brokers,
      Topics topics,
      Retries retries,
      ProducerConfig config,
      IntUnaryOperator randomBelow) {
    this.shard = shard;
    this.topics = topics;
    this.memory = new BufferMemory(config.batching().bufferBytes());
    this.sender = new Sender(shard, brokers, topics, retries, config);
    this.accumulator =
        new Accumulator(
            config,
            memory,
            shard,
            randomBelow,
            queue -> shard.execute(() -> sender.onReady(queue)));
  }

  /**
   * Takes a record. Any thread.
   *
   * @param partition an index, or one of the constants of {@link Partitioner}
   * @return null if there is no memory for it: then some has to be written first
   */
  public @Nullable Sent trySend(TopicView topic, int partition, SerializedRecord record) {
    return accumulator.add(topic, partition, record);
  }

  /** Makes the next record of each of the topic's partitions start a new batch. Any thread. */
  public void endBatches(TopicView topic) {
    accumulator.endBatches(topic);
  }

  /** Waits until there may be memory for the record; false if there is none until the deadline. */
  boolean awaitMemory(SerializedRecord record, long deadlineNs) throws InterruptedException {
    shard.execute(sender::hurry);
    return memory.awaitFree(accumulator.maxBatchBytes(record), deadlineNs);
  }

  /** Begins a transaction. On the shard, as all that has to do with transactions. */
  public CompletionStage<Void> begin() {
    return sender.begin();
  }

  /** Commits or aborts the transaction. */
  public CompletionStage<Void> end(boolean isCommitted) {
    return isCommitted ? sender.commit() : sender.abort();
  }

  Sender sender() {
    return sender;
  }

  /** Gives up all there is. On the shard. */
  public void abandon(ClientException reason) {
    sender.close(reason);
    topics.close();
  }

  /** Sends all there is at once; completes when it is known what became of it. On the shard. */
  public CompletionStage<Void> flush() {
    return sender.flush();
  }

  ProducerMetrics metrics() {
    return sender.counters().snapshot(memory.usedBytes());
  }
}
