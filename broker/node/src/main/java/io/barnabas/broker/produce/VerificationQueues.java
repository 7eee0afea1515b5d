package io.barnabas.broker.produce;

import io.barnabas.broker.partition.PartitionQuestion;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.transaction.Enrollment;
import io.barnabas.broker.transaction.TransactionalProducer;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.AppendResult;
import io.barnabas.log.LogException.UnverifiedTransaction;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.Verification;
import io.barnabas.replication.PartitionLeader;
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
 * Appends transactional batches in arrival order. A log accepts a transaction's first batch only
 * after the coordinator has verified the partition (KIP-890). The producer's later batches are
 * queued meanwhile, because an out-of-order sequence number is fatal to a producer. Queued batches
 * belong to open requests, so the request memory bounds the queues. Confined to the partitions'
 * shard.
 */
final class VerificationQueues {
  private static final int MAX_REFUSED = 1_000;

  private record Refused(TopicPartition partition, long producerId, short epoch) {}

  private record Key(TopicPartition partition, TransactionalProducer producer) {}

  private record Waiting(TransactionalAppend append, CompletableFuture<AppendResult> result) {
    Key key() {
      return new Key(append.partition(), append.producer());
    }

    Refused refused() {
      return new Refused(
          append.partition(), append.producer().producerId(), append.producer().producerEpoch());
    }
  }

  private final Shard shard;
  private final Partitions partitions;
  private final BatchedEnrollment enrollment;
  private final Map<Key, List<Waiting>> queues = new HashMap<>();

  /**
   * The lowest sequence number that each producer must retry after a failed verification. Only the
   * newest entries are kept.
   */
  private final SequencedMap<Refused, Integer> lowestRefused = new LinkedHashMap<>();

  VerificationQueues(Shard shard, Partitions partitions, Enrollment enrollment) {
    this.shard = shard;
    this.partitions = partitions;
    this.enrollment = new BatchedEnrollment(shard, enrollment);
  }

  CompletionStage<AppendResult> append(PartitionLeader leader, TransactionalAppend append) {
    Waiting waiting = new Waiting(append, new CompletableFuture<>());
    attempt(leader, waiting, null);
    return waiting.result();
  }

  private void attempt(
      PartitionLeader leader, Waiting waiting, @Nullable Verification verification) {
    if (joinQueue(waiting)) {
      return;
    }
    int lowest =
        verification == null ? 0 : lowestRefused.getOrDefault(waiting.refused(), Integer.MAX_VALUE);
    PartitionQuestion<AppendResult> append = it -> waiting.append().to(it, verification, lowest);
    Stages.whenDone(
        append.attempt(leader),
        (result, failure) -> {
          if (failure == null) {
            if (verification != null) {
              lowestRefused.remove(waiting.refused());
            }
            waiting.result().complete(result);
          } else if (!(failure instanceof UnverifiedTransaction unverified)) {
            waiting.result().completeExceptionally(failure);
          } else if (!joinQueue(waiting)) {
            verify(waiting, unverified.verification());
          }
        });
  }

  private boolean joinQueue(Waiting waiting) {
    List<Waiting> queue = queues.get(waiting.key());
    return queue != null && queue.add(waiting);
  }

  private void verify(Waiting first, Verification verification) {
    Key key = first.key();
    queues.put(key, new ArrayList<>(List.of(first)));
    Stages.onFailure(
        enrollment
            .enroll(key.producer(), key.partition(), first.append().terms())
            .thenCompose(
                _ ->
                    partitions.ask(
                        shard, key.partition(), leader -> release(leader, key, verification))),
        failure -> take(key).forEach(waiting -> refuse(waiting, failure)));
  }

  private void refuse(Waiting waiting, Throwable failure) {
    lowestRefused.merge(waiting.refused(), waiting.append().sequence(), Math::min);
    if (lowestRefused.size() > MAX_REFUSED) {
      lowestRefused.pollFirstEntry();
    }
    waiting.result().completeExceptionally(failure);
  }

  /**
   * Retries the queued batches. They queue again if a marker has invalidated the verification
   * meanwhile. This is common when a producer starts its next transaction before the previous
   * marker is written.
   */
  private CompletionStage<Void> release(
      PartitionLeader leader, Key key, Verification verification) {
    take(key).forEach(waiting -> attempt(leader, waiting, verification));
    return CompletableFuture.completedStage(null);
  }

  private List<Waiting> take(Key key) {
    return Objects.requireNonNullElse(queues.remove(key), List.of());
  }
}
