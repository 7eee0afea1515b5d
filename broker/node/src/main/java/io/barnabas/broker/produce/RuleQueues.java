package io.barnabas.broker.produce;

import io.barnabas.broker.partition.PartitionQuestion;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.environment.Connection;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.AppendResult;
import io.barnabas.log.LogException;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.Verification;
import io.barnabas.record.BatchRule;
import io.barnabas.record.RecordBatch;
import io.barnabas.replication.Acknowledgement;
import io.barnabas.replication.PartitionLeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Appends the batches of topics that have a {@link BatchRule}. While a rule waits for a lookup, the
 * connection's later batches for that partition are queued. Queued batches belong to open requests,
 * so the request memory bounds the queues. Confined to the partitions' shard.
 */
final class RuleQueues {
  private static final int MAX_REFUSED = 1_000;

  private record Key(TopicPartition partition, Connection connection) {}

  private record Producer(TopicPartition partition, long id, short epoch) {}

  private record Waiting(
      Key key,
      RecordBatch batch,
      PartitionQuestion<AppendResult> append,
      CompletableFuture<AppendResult> result) {
    Producer producer() {
      return new Producer(key.partition(), batch.producerId(), batch.producerEpoch());
    }
  }

  private final Shard shard;
  private final Partitions partitions;
  private final Map<Key, List<Waiting>> queues = new HashMap<>();

  /** The lowest sequence that each producer has to retry after a failed look-up. */
  private final SequencedMap<Producer, Integer> lowestRefused = new LinkedHashMap<>();

  RuleQueues(Shard shard, Partitions partitions) {
    this.shard = shard;
    this.partitions = partitions;
  }

  /** May be called from any shard. The result must be used on the partition's shard. */
  LogAppend checking(BatchRule rule, Connection connection) {
    return new LogAppend() {
      @Override
      public CompletionStage<AppendResult> to(
          PartitionLeader leader,
          ByteBuffer batches,
          Acknowledgement acks,
          @Nullable Verification verification) {
        rule.begin();
        return leader.appendChecked(batches, acks, verification, rule);
      }

      @Override
      public CompletionStage<AppendResult> inTurn(
          PartitionLeader leader, ByteBuffer batches, PartitionQuestion<AppendResult> append) {
        Waiting waiting =
            new Waiting(
                new Key(leader.log().topicPartition(), connection),
                RecordBatch.at(batches, batches.position()),
                append,
                new CompletableFuture<>());
        attempt(leader, waiting);
        return waiting.result();
      }
    };
  }

  private void attempt(PartitionLeader leader, Waiting waiting) {
    List<Waiting> queue = queues.isEmpty() ? null : queues.get(waiting.key());
    if (queue != null) {
      queue.add(waiting);
    } else if (!lowestRefused.isEmpty() && overtakes(leader, waiting)) {
      waiting
          .result()
          .completeExceptionally(
              new LogException.OutOfOrderSequence(
                  "An earlier batch of this producer has to be sent again first"));
    } else {
      Stages.whenDone(
          waiting.append().attempt(leader),
          (result, failure) -> {
            if (failure instanceof BatchRule.Undecided undecided) {
              await(undecided.ready(), waiting);
            } else if (failure != null) {
              waiting.result().completeExceptionally(failure);
            } else {
              waiting.result().complete(result);
            }
          });
    }
  }

  /**
   * Whether the batch would overtake an earlier, rejected batch. A log accepts any sequence number
   * from an unknown producer, and would then reject the earlier batch's retry.
   */
  private boolean overtakes(PartitionLeader leader, Waiting waiting) {
    Producer producer = waiting.producer();
    if (waiting.batch().baseSequence() > lowestRefused.getOrDefault(producer, Integer.MAX_VALUE)
        && leader.log().activeProducer(producer.id()).isEmpty()) {
      return true;
    }
    lowestRefused.remove(producer);
    return false;
  }

  private void await(CompletionStage<?> ready, Waiting first) {
    Key key = first.key();
    queues.put(key, new ArrayList<>(List.of(first)));
    PartitionQuestion<Void> release =
        leader -> {
          take(key).forEach(it -> attempt(leader, it));
          return Stages.done();
        };
    Stages.onFailure(
        ready
            .whenCompleteAsync((_, _) -> {}, shard)
            .thenCompose(_ -> partitions.ask(shard, key.partition(), release)),
        failure -> take(key).forEach(it -> refuse(it, failure)));
  }

  private void refuse(Waiting waiting, Throwable failure) {
    if (waiting.batch().hasProducerId()) {
      lowestRefused.merge(waiting.producer(), waiting.batch().baseSequence(), Math::min);
    }
    if (lowestRefused.size() > MAX_REFUSED) {
      lowestRefused.pollFirstEntry();
    }
    waiting.result().completeExceptionally(failure);
  }

  private List<Waiting> take(Key key) {
    return Objects.requireNonNullElse(queues.remove(key), List.of());
  }
}
