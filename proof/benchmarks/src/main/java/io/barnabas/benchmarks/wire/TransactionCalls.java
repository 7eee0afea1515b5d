package io.barnabas.benchmarks.wire;

import io.barnabas.benchmarks.wire.AdminConnection.Producer;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.EndTxnRequest;
import io.barnabas.protocol.message.EndTxnResponse;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.message.TxnOffsetCommitRequest;
import io.barnabas.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.barnabas.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.barnabas.protocol.message.TxnOffsetCommitResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The requests of a producer with transactions of the newest kind (KIP-890): the broker adds the
 * partitions, and each end gives the producer another identity.
 */
public record TransactionCalls(String transactionalId) {
  private static final byte TRANSACTION = 1;
  private static final int END_VERSION = 5;
  private static final int COMMIT_VERSION = 5;
  private static final int PRODUCE_VERSION = 13;
  private static final long LIMIT_SECONDS = 60;

  /** Waits until there is a coordinator, and gives the producer's first identity. */
  public Producer init(AdminConnection connection) throws IOException {
    long start = System.nanoTime();
    while (!GroupCalls.hasCoordinator(connection, TRANSACTION, transactionalId)) {
      if (System.nanoTime() - start > TimeUnit.SECONDS.toNanos(LIMIT_SECONDS)) {
        throw new IllegalStateException("There is no coordinator of " + transactionalId);
      }
    }
    return connection.initProducer(transactionalId);
  }

  /** Commits one offset of a group in the transaction. */
  public ByteBuffer commitOffset(
      int correlationId, Producer producer, String group, String topic, long offset) {
    TxnOffsetCommitRequestPartition partition =
        new TxnOffsetCommitRequestPartition()
            .partitionIndex(0)
            .committedOffset(offset)
            .committedMetadata("");
    return Frames.of(
        ApiKey.TXN_OFFSET_COMMIT,
        COMMIT_VERSION,
        correlationId,
        new TxnOffsetCommitRequest()
            .transactionalId(transactionalId)
            .groupId(group)
            .producerId(producer.id())
            .producerEpoch((short) producer.epoch())
            .topics(
                List.of(
                    new TxnOffsetCommitRequestTopic().name(topic).partitions(List.of(partition)))));
  }

  public ByteBuffer commit(int correlationId, Producer producer) {
    return Frames.of(
        ApiKey.END_TXN,
        END_VERSION,
        correlationId,
        new EndTxnRequest()
            .transactionalId(transactionalId)
            .producerId(producer.id())
            .producerEpoch((short) producer.epoch())
            .committed(true));
  }

  /** False if the records are to be sent again. */
  public static boolean areWritten(ByteBuffer answer) {
    ProduceResponse produced =
        (ProduceResponse) ResponseFrame.read(ApiKey.PRODUCE, (short) PRODUCE_VERSION, answer);
    return produced.responses().getFirst().partitionResponses().stream()
        .allMatch(partition -> isDone(partition.errorCode(), "Produce"));
  }

  /** False if the offset is to be committed again. */
  public static boolean isOffsetCommitted(ByteBuffer answer) {
    TxnOffsetCommitResponse committed =
        (TxnOffsetCommitResponse)
            ResponseFrame.read(ApiKey.TXN_OFFSET_COMMIT, (short) COMMIT_VERSION, answer);
    return isDone(
        committed.topics().getFirst().partitions().getFirst().errorCode(), "TxnOffsetCommit");
  }

  /** The identity that the producer goes on with; the one it has if it has to ask again. */
  public static Producer afterCommit(ByteBuffer answer, Producer before) {
    EndTxnResponse ended =
        (EndTxnResponse) ResponseFrame.read(ApiKey.END_TXN, (short) END_VERSION, answer);
    return isDone(ended.errorCode(), "EndTxn")
        ? new Producer(ended.producerId(), ended.producerEpoch())
        : before;
  }

  private static boolean isDone(short error, String what) {
    boolean isPassing =
        CoordinatorErrors.isPassing(error)
            || error == ErrorCode.CONCURRENT_TRANSACTIONS.code()
            || error == ErrorCode.NOT_ENOUGH_REPLICAS.code();
    if (!isPassing) {
      AdminConnection.requireNoError(error, what);
    }
    return !isPassing;
  }
}
