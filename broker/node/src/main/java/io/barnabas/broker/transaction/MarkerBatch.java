package io.barnabas.broker.transaction;

import io.barnabas.client.metadata.ByTopic;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.barnabas.protocol.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import io.barnabas.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult;
import io.barnabas.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerResult;
import io.barnabas.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerTopicResult;
import io.barnabas.record.TransactionMarker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The markers of one request to another broker, and who waits for each of them. */
final class MarkerBatch {
  /** As {@code transaction.version} has it: since 2, each end raises the epoch (KIP-890). */
  private static final byte VERSION_THAT_RAISES_EPOCH = 2;

  private static final byte VERSION_THAT_KEEPS_EPOCH = 1;

  /** What an answer names. */
  private record Target(long producerId, TopicPartition partition) {}

  private final Map<TransactionMarker, Map<String, List<Integer>>> markers = new LinkedHashMap<>();
  private final Map<Target, CompletableFuture<Void>> unanswered = new HashMap<>();

  /** An answer could not tell two markers of a producer for the same partition apart. */
  boolean hasRoomFor(TopicPartition partition, TransactionMarker marker) {
    return !unanswered.containsKey(new Target(marker.producerId(), partition));
  }

  /** Completes when the marker is committed; fails with a {@link RefusedException}. */
  CompletionStage<Void> add(TopicPartition partition, TransactionMarker marker) {
    markers
        .computeIfAbsent(marker, _ -> new TreeMap<>())
        .computeIfAbsent(partition.topic(), _ -> new ArrayList<>())
        .add(partition.partition());
    CompletableFuture<Void> written = new CompletableFuture<>();
    unanswered.put(new Target(marker.producerId(), partition), written);
    return written;
  }

  WriteTxnMarkersRequest request() {
    return new WriteTxnMarkersRequest()
        .markers(
            markers.entrySet().stream()
                .map(entry -> writable(entry.getKey(), entry.getValue()))
                .toList());
  }

  private static WritableTxnMarker writable(
      TransactionMarker marker, Map<String, List<Integer>> partitions) {
    return new WritableTxnMarker()
        .producerId(marker.producerId())
        .producerEpoch(marker.producerEpoch())
        .transactionResult(marker.committed())
        .coordinatorEpoch(marker.coordinatorEpoch())
        .transactionVersion(
            marker.raisesEpoch() ? VERSION_THAT_RAISES_EPOCH : VERSION_THAT_KEEPS_EPOCH)
        .topics(
            ByTopic.topics(
                partitions,
                (name, all) -> new WritableTxnMarkerTopic().name(name).partitionIndexes(all)));
  }

  void onAnswer(@Nullable WriteTxnMarkersResponse answer, @Nullable Throwable failure) {
    if (answer != null) {
      for (WritableTxnMarkerResult marker : answer.markers()) {
        for (WritableTxnMarkerTopicResult topic : marker.topics()) {
          topic.partitions().forEach(one -> onResult(marker.producerId(), topic.name(), one));
        }
      }
    }
    Throwable why =
        failure != null
            ? failure
            : new RefusedException(
                ErrorCode.UNKNOWN_SERVER_ERROR, "it is missing from the response");
    unanswered.values().forEach(written -> written.completeExceptionally(why));
  }

  private void onResult(long producerId, String topic, WritableTxnMarkerPartitionResult result) {
    TopicPartition partition = new TopicPartition(topic, result.partitionIndex());
    CompletableFuture<Void> written = unanswered.remove(new Target(producerId, partition));
    if (written == null) {
      return;
    }
    ErrorCode error = ErrorCode.forCode(result.errorCode());
    if (error == ErrorCode.NONE) {
      written.complete(null);
    } else {
      written.completeExceptionally(
          new RefusedException(
              error == null ? ErrorCode.UNKNOWN_SERVER_ERROR : error,
              "the leader of " + partition + " refuses the marker"));
    }
  }
}
