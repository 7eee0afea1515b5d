package io.barnabas.broker.produce;

import io.barnabas.broker.transaction.Enrollment;
import io.barnabas.broker.transaction.TransactionalProducer;
import io.barnabas.log.AppendResult;
import io.barnabas.log.LogException;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.Verification;
import io.barnabas.record.RecordBatch;
import io.barnabas.replication.Acknowledgement;
import io.barnabas.replication.PartitionLeader;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * One batch of a transaction on its way into a log.
 *
 * @param producer as the request and the batch name it
 */
record TransactionalAppend(
    TopicPartition partition,
    TransactionalProducer producer,
    ByteBuffer batch,
    Acknowledgement acks,
    Enrollment.Terms terms,
    LogAppend append) {

  /**
   * @param verification what the coordinator has confirmed, null if it was not asked
   * @param lowestRefused the lowest sequence of the batches that failed their verification
   */
  CompletionStage<AppendResult> to(
      PartitionLeader leader, @Nullable Verification verification, int lowestRefused) {
    return append.inTurn(leader, batch, it -> now(it, verification, lowestRefused));
  }

  private CompletionStage<AppendResult> now(
      PartitionLeader leader, @Nullable Verification verification, int lowestRefused) {
    if (verification == null) {
      return append.to(leader, batch, acks, null);
    }
    // A log that does not know the producer would take any sequence, and then refuse the retry of
    // an earlier batch for ever. Under KIP-890 each transaction begins with sequence 0.
    int expected = terms == Enrollment.Terms.ADD ? 0 : lowestRefused;
    if (sequence() > expected && leader.log().activeProducer(producer.producerId()).isEmpty()) {
      return CompletableFuture.failedStage(
          new LogException.OutOfOrderSequence(
              "Producer %d begins a transaction with sequence number %d where %d is expected"
                  .formatted(producer.producerId(), sequence(), expected)));
    }
    return append.to(leader, batch, acks, verification);
  }

  int sequence() {
    return RecordBatch.at(batch, batch.position()).baseSequence();
  }
}
