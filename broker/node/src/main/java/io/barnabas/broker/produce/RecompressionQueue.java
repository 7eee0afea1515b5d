package io.barnabas.broker.produce;

import io.barnabas.broker.partition.PartitionQuestion;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.AppendResult;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.record.CompressionType;
import io.barnabas.record.RecordBatch;
import io.barnabas.replication.Acknowledgement;
import io.barnabas.replication.PartitionLeader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Limits the heap used by batches that were recompressed with their topic's codec and are not
 * written yet, because a small request can grow a thousandfold. At the limit, new batches wait
 * before recompression, and later batches of the same partition queue behind them. Confined to the
 * partitions' shard.
 */
final class RecompressionQueue {
  private final Shard shard;
  private final Partitions partitions;
  private final long maxBytes;
  private final Map<Path, Line> lines = new HashMap<>();
  private final Map<TopicPartition, Turn> lastWaiting = new HashMap<>();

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
        && (lastWaiting.isEmpty() || !lastWaiting.containsKey(log.topicPartition()))) {
      return append.to(leader, acks);
    }
    Turn before = lastWaiting.get(log.topicPartition());
    Line line =
        before != null
            ? before.line
            : lines.computeIfAbsent(log.identity().directory(), _ -> new Line());
    Turn turn = new Turn(line, log.topicPartition(), acks, append);
    if (line.waiting.isEmpty() && line.hasRoom()) {
      return turn.appendTo(leader);
    }
    line.waiting.add(turn);
    lastWaiting.put(turn.partition, turn);
    return turn.result;
  }

  private static boolean isRecompressed(PartitionLog log, ByteBuffer batches) {
    CompressionType codec = log.config().messages().compressionType();
    // An invalid codec id is left for the log's validation to reject.
    return codec != null
        && (RecordBatch.at(batches, batches.position()).attributes() & 0x07) != codec.id();
  }

  /** The queue of one log directory. Each directory gets an equal part of the limit. */
  private final class Line {
    final Queue<Turn> waiting = new ArrayDeque<>();
    long usedBytes;
    boolean isAdvancing;

    boolean hasRoom() {
      return usedBytes * lines.size() < maxBytes;
    }

    /** Processes one batch per turn of the event loop, because each may take milliseconds. */
    private void advance() {
      if (!isAdvancing && !waiting.isEmpty() && hasRoom()) {
        isAdvancing = true;
        shard.execute(waiting.element()::ask);
      }
    }
  }

  private final class Turn {
    final Line line;
    final TopicPartition partition;
    final CompletableFuture<AppendResult> result = new CompletableFuture<>();
    private final Acknowledgement acks;
    private final Append append;
    private long heldBytes;

    Turn(Line line, TopicPartition partition, Acknowledgement acks, Append append) {
      this.line = line;
      this.partition = partition;
      this.acks = acks;
      this.append = append;
    }

    /** Looks up the leader again, because it may have changed while the batch waited. */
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
      if (line.waiting.peek() == this) {
        line.waiting.remove();
        lastWaiting.remove(partition, this);
        line.isAdvancing = false;
        line.advance();
      }
    }

    CompletionStage<AppendResult> appendTo(PartitionLeader leader) {
      Acknowledgement watched =
          new Acknowledgement(acks.required(), acks.timeoutMs(), this::onWritten);
      long sizeBefore = leader.log().sizeBytes();
      PartitionQuestion<AppendResult> question = it -> append.to(it, watched);
      CompletionStage<AppendResult> appended = question.attempt(leader);
      long grownBytes = leader.log().sizeBytes() - sizeBefore;
      // Assume the maximum size for a batch that is still waiting for transaction verification.
      heldBytes = grownBytes > 0 ? grownBytes : leader.log().config().messages().maxBytes();
      line.usedBytes += heldBytes;
      Stages.whenDone(appended, (_, _) -> release());
      return appended;
    }

    private void onWritten() {
      release();
      acks.onWritten().run();
    }

    private void release() {
      line.usedBytes -= heldBytes;
      heldBytes = 0;
      line.advance();
    }
  }
}
