package io.barnabas.broker.coordinator;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.partition.Failure;
import io.barnabas.config.ClusterConfig;
import io.barnabas.coordinator.runtime.CoordinatorLog;
import io.barnabas.coordinator.runtime.RecordDialect;
import io.barnabas.log.AppendResult;
import io.barnabas.log.LogConfig;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.CompressionType;
import io.barnabas.record.TransactionMarker;
import io.barnabas.replication.PartitionLeader;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A partition of a coordinator's topic, through its leader. To be used on the partition's shard.
 */
public final class PartitionCoordinatorLog implements CoordinatorLog {
  private final PartitionLeader leader;
  private final CompressionType compression;
  private final int commitTimeoutMs;
  private final RecordDialect dialect;

  /**
   * @param compression of what the coordinator writes
   * @param commitTimeoutMs how long an asker waits until what was decided is committed
   * @param cluster one with ZooKeeper may go back to an old Kafka
   */
  public PartitionCoordinatorLog(
      PartitionLeader leader,
      CompressionType compression,
      int commitTimeoutMs,
      ClusterConfig cluster) {
    this.dialect = cluster.zooKeeper().isPresent() ? RecordDialect.KAFKA_2 : RecordDialect.NEWEST;
    this.leader = leader;
    this.compression = compression;
    this.commitTimeoutMs = commitTimeoutMs;
  }

  @Override
  public String name() {
    return leader.log().topicPartition().toString();
  }

  @Override
  public long startOffset() {
    return leader.log().logStartOffset();
  }

  @Override
  public boolean awaitsLostStart() {
    return leader.awaitsLostStart();
  }

  @Override
  public long endOffset() {
    return leader.log().logEndOffset();
  }

  @Override
  public long committedOffset() {
    return leader.log().highWatermark();
  }

  @Override
  public CompletionStage<Void> confirmLeadership() {
    return leader.confirmLeadership().exceptionallyCompose(recovery(this::refused));
  }

  @Override
  public boolean lacksReplicas() {
    return leader.lacksReplicas();
  }

  @Override
  public int commitTimeoutMs() {
    return commitTimeoutMs;
  }

  @Override
  public BatchForm batchForm() {
    LogConfig config = leader.log().config();
    int maxBytes = Math.min(config.messages().maxBytes(), config.segments().bytes());
    return new BatchForm(maxBytes, compression, dialect);
  }

  @Override
  public CompletionStage<ByteBuffer> read(long offset, int maxBytes) {
    return leader.log().readBytes(offset, maxBytes, committedOffset(), true);
  }

  @Override
  public CompletionStage<ByteBuffer> readUncommitted(long offset, int maxBytes) {
    return leader.log().readBytes(offset, maxBytes, leader.log().writtenOffset(), true);
  }

  @Override
  public int producerEpoch(long producerId) {
    return leader
        .log()
        .activeProducer(producerId)
        .map(producer -> (int) producer.producerEpoch())
        .orElse(-1);
  }

  @Override
  public void check(TransactionMarker marker) {
    leader.log().check(marker);
  }

  @Override
  public CompletionStage<Long> append(ByteBuffer batch) {
    return appended(leader.appendAsCoordinator(batch));
  }

  @Override
  public CompletionStage<Long> append(TransactionMarker marker) {
    return appended(leader.appendMarker(marker));
  }

  private CompletionStage<Long> appended(CompletionStage<AppendResult> append) {
    return append
        .<Long>thenApply(AppendResult::baseOffset)
        .exceptionallyCompose(recovery(this::refused));
  }

  /** What clients make of a log's refusal: most of all whether to look for another coordinator. */
  private <T> CompletionStage<T> refused(Throwable cause) {
    Failure failure = Failure.of(cause);
    ErrorCode told =
        switch (failure.error()) {
          case NOT_LEADER_OR_FOLLOWER -> ErrorCode.NOT_COORDINATOR;
          case KAFKA_STORAGE_ERROR,
              NOT_ENOUGH_REPLICAS,
              NOT_ENOUGH_REPLICAS_AFTER_APPEND,
              REQUEST_TIMED_OUT,
              UNKNOWN_TOPIC_OR_PARTITION ->
              ErrorCode.COORDINATOR_NOT_AVAILABLE;
          case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE -> ErrorCode.UNKNOWN_SERVER_ERROR;
          default -> failure.error();
        };
    return CompletableFuture.failedStage(
        new RefusedException(told, name() + ": " + failure.message()));
  }
}
