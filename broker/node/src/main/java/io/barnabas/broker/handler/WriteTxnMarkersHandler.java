package io.barnabas.broker.handler;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.transaction.Markers;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.barnabas.protocol.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import io.barnabas.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult;
import io.barnabas.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerResult;
import io.barnabas.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerTopicResult;
import io.barnabas.record.TransactionMarker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Ends transactions on partitions that are led here: for coordinators on other brokers, and for who
 * ends a transaction that no coordinator knows of any more (KIP-664).
 */
public final class WriteTxnMarkersHandler implements ApiHandler<WriteTxnMarkersRequest> {
  /** The coordinators of this {@code transaction.version} raise the epoch at every end. */
  private static final int FIRST_VERSION_THAT_RAISES_EPOCH = 2;

  private final Markers markers;

  public WriteTxnMarkersHandler(Markers markers) {
    this.markers = markers;
  }

  @Override
  public void handle(Call<WriteTxnMarkersRequest> call) {
    call.answer(write(call));
  }

  private CompletionStage<WriteTxnMarkersResponse> write(Call<WriteTxnMarkersRequest> call) {
    return Stages.gather(call.request().markers(), one -> write(call, one))
        .thenApply(results -> new WriteTxnMarkersResponse().markers(results));
  }

  private CompletionStage<WritableTxnMarkerResult> write(
      Call<WriteTxnMarkersRequest> call, WritableTxnMarker wanted) {
    TransactionMarker marker =
        new TransactionMarker(
            wanted.producerId(),
            wanted.producerEpoch(),
            wanted.transactionResult(),
            wanted.coordinatorEpoch(),
            raisesEpoch(wanted));
    return Stages.gather(wanted.topics(), topic -> write(call, topic, marker))
        .thenApply(
            topics -> new WritableTxnMarkerResult().producerId(wanted.producerId()).topics(topics));
  }

  /** The last epoch is not followed by another. */
  private static boolean raisesEpoch(WritableTxnMarker wanted) {
    return wanted.transactionVersion() >= FIRST_VERSION_THAT_RAISES_EPOCH
        && wanted.producerEpoch() < Short.MAX_VALUE;
  }

  private CompletionStage<WritableTxnMarkerTopicResult> write(
      Call<WriteTxnMarkersRequest> call, WritableTxnMarkerTopic topic, TransactionMarker marker) {
    return Stages.gather(
            topic.partitionIndexes(),
            index -> write(call, new TopicPartition(topic.name(), index), marker))
        .thenApply(
            results -> new WritableTxnMarkerTopicResult().name(topic.name()).partitions(results));
  }

  private CompletionStage<WritableTxnMarkerPartitionResult> write(
      Call<WriteTxnMarkersRequest> call, TopicPartition partition, TransactionMarker marker) {
    CompletionStage<ErrorCode> written =
        !mayWrite(call.rights())
            ? CompletableFuture.completedStage(ErrorCode.CLUSTER_AUTHORIZATION_FAILED)
            : markers.isKnown(partition)
                ? markers
                    .write(call.shard(), partition, marker)
                    .thenApply(_ -> ErrorCode.NONE)
                    .exceptionally(Failure.told(WriteTxnMarkersHandler::errorOf))
                : CompletableFuture.completedStage(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    return written.thenApply(
        error ->
            new WritableTxnMarkerPartitionResult()
                .partitionIndex(partition.partition())
                .errorCode(error.code()));
  }

  private static boolean mayWrite(Rights rights) {
    return rights.coverAll() || rights.allowOnCluster();
  }

  /** Who writes markers does not know the errors of the coordinators that take some of them. */
  private static ErrorCode errorOf(Failure failure) {
    return switch (failure.error()) {
      case COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS, NOT_COORDINATOR ->
          ErrorCode.NOT_LEADER_OR_FOLLOWER;
      default -> failure.error();
    };
  }
}
