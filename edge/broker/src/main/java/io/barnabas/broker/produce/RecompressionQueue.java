package io.barnabas.broker.produce;

import io.barnabas.broker.partition.PartitionQuestion;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.AppendResult;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.TopicPartition;
import io.barnabas.record.CompressionType;
import io.barnabas.record.RecordBatch;
import io.barnabas.replication.Acknowledgement;
import io.barnabas.replication.PartitionLeader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Bounds the heap of batches that were rewritten in their topic's codec and are not written yet: a
 * small request can grow a thousandfold. At the bound they wait in their requests, and a
 * partition's later batches behind them. To be used on the shard of the partitions.
 */
final class RecompressionQueue {
  private final Shard shard;
  private final Partitions partitions;
  private final long maxBytes;
  private final Queue<Turn> waiting = new ArrayDeque<>();
  private final Map<TopicPartition, Integer> waitingAt = new HashMap<>();
  private long usedBytes;
  private boolean isAdvancing;

  /** Hands a batch to its log. */
  interface Append {
    CompletionStage<AppendResult> to(PartitionLeader leader, Acknowledgement acks);
  }

  RecompressionQueue(Shard shard, Partitions partitions) {
    this.shard = shard;
    this.partitions = partitions;
    this.maxBytes = shard.budget().perShard(Share.DECOMPRESSION);
  }

  CompletionStage<AppendResult> append(
      PartitionLeader leader, ByteBuffer batches, Acknowledgement acks, Append append) {
    PartitionLog log = leader.log();
    if (!isRecompressed(log, batches)
        && (waiting.isEmpty() || !waitingAt.containsKey(log.topicPartition()))) {
      return append.to(leader, acks);
    }
    Turn turn = new Turn(log.topicPartition(), acks, append);
    if (waiting.isEmpty() && usedBytes < maxBytes) {
      return turn.appendTo(leader);
    }
    waiting.add(turn);
    waitingAt.merge(turn.partition, 1, Integer::sum);
    return turn.result;
  }

  private static boolean isRecompressed(PartitionLog log, ByteBuffer batches) {
    CompressionType codec = log.config().messages().compressionType();
    // A codec that does not exist is left to the log's checks.
    return codec != null
        && (RecordBatch.at(batches, batches.position()).attributes() & 0x07) != codec.id();
  }

  /** One batch a turn of the event loop, for each may take milliseconds. */
  private void advance() {
    if (!isAdvancing && !waiting.isEmpty() && usedBytes < maxBytes) {
      isAdvancing = true;
      shard.execute(waiting.element()::ask);
    }
  }

  private final class Turn {
    final TopicPartition partition;
    final CompletableFuture<AppendResult> result = new CompletableFuture<>();
    private final Acknowledgement acks;
    private final Append append;
    private long heldBytes;

    Turn(TopicPartition partition, Acknowledgement acks, Append append) {
      this.partition = partition;
      this.acks = acks;
      this.append = append;
    }

    /** The leader may have changed while it waited. */
    void ask() {
      PartitionQuestion<AppendResult> question =
          leader -> {
            CompletionStage<AppendResult> appended = appendTo(leader);
            leaveQueue();
            return appended;
          };
      Stages.forward(
          partitions.ask(shard, partition, question).whenComplete((_, _) -> leaveQueue()), result);
    }

    private void leaveQueue() {
      if (waiting.peek() == this) {
        waiting.remove();
        waitingAt.computeIfPresent(partition, (_, count) -> count == 1 ? null : count - 1);
        isAdvancing = false;
        advance();
      }
    }

    CompletionStage<AppendResult> appendTo(PartitionLeader leader) {
      Acknowledgement watched =
          new Acknowledgement(acks.required(), acks.timeoutMs(), this::onWritten);
      long sizeBefore = leader.log().sizeBytes();
      PartitionQuestion<AppendResult> question = it -> append.to(it, watched);
      CompletionStage<AppendResult> appended = question.attempt(leader);
      long grownBytes = leader.log().sizeBytes() - sizeBefore;
      // The size of a batch that waits for its transaction's verification is not known yet.
      heldBytes = grownBytes > 0 ? grownBytes : leader.log().config().messages().maxBytes();
      usedBytes += heldBytes;
      Stages.whenDone(appended, (_, _) -> release());
      return appended;
    }

    private void onWritten() {
      release();
      acks.onWritten().run();
    }

    private void release() {
      usedBytes -= heldBytes;
      heldBytes = 0;
      advance();
    }
  }
}
