package io.barnabas.broker.share;

import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.coordinator.share.state.ShareProgress;
import io.barnabas.coordinator.share.state.ShareState;
import io.barnabas.coordinator.share.state.StateBatch;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DeleteShareGroupStateRequest;
import io.barnabas.protocol.message.InitializeShareGroupStateRequest;
import io.barnabas.protocol.message.ReadShareGroupStateRequest;
import io.barnabas.protocol.message.ReadShareGroupStateResponse;
import io.barnabas.protocol.message.ReadShareGroupStateSummaryRequest;
import io.barnabas.protocol.message.WriteShareGroupStateRequest;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts between share state and the inter-broker requests that carry it. */
public final class ShareStateMessages {
  private ShareStateMessages() {}

  static InitializeShareGroupStateRequest initialize(
      SharePartitionKey key, int stateEpoch, long startOffset) {
    var partition =
        new InitializeShareGroupStateRequest.PartitionData()
            .partition(key.partition())
            .stateEpoch(stateEpoch)
            .startOffset(startOffset);
    var topic =
        new InitializeShareGroupStateRequest.InitializeStateData()
            .topicId(key.topicId())
            .partitions(List.of(partition));
    return new InitializeShareGroupStateRequest().groupId(key.groupId()).topics(List.of(topic));
  }

  static DeleteShareGroupStateRequest delete(SharePartitionKey key) {
    var partition = new DeleteShareGroupStateRequest.PartitionData().partition(key.partition());
    var topic =
        new DeleteShareGroupStateRequest.DeleteStateData()
            .topicId(key.topicId())
            .partitions(List.of(partition));
    return new DeleteShareGroupStateRequest().groupId(key.groupId()).topics(List.of(topic));
  }

  static ReadShareGroupStateSummaryRequest summarize(SharePartitionKey key) {
    var partition =
        new ReadShareGroupStateSummaryRequest.PartitionData().partition(key.partition());
    var topic =
        new ReadShareGroupStateSummaryRequest.ReadStateSummaryData()
            .topicId(key.topicId())
            .partitions(List.of(partition));
    return new ReadShareGroupStateSummaryRequest().groupId(key.groupId()).topics(List.of(topic));
  }

  static ReadShareGroupStateRequest read(SharePartitionKey key, int leaderEpoch) {
    var partition =
        new ReadShareGroupStateRequest.PartitionData()
            .partition(key.partition())
            .leaderEpoch(leaderEpoch);
    var topic =
        new ReadShareGroupStateRequest.ReadStateData()
            .topicId(key.topicId())
            .partitions(List.of(partition));
    return new ReadShareGroupStateRequest().groupId(key.groupId()).topics(List.of(topic));
  }

  static WriteShareGroupStateRequest write(SharePartitionKey key, ShareState write) {
    ShareProgress progress = write.progress();
    var partition =
        new WriteShareGroupStateRequest.PartitionData()
            .partition(key.partition())
            .stateEpoch(write.stateEpoch())
            .leaderEpoch(write.leaderEpoch())
            .startOffset(progress.startOffset())
            .deliveryCompleteCount(progress.deliveryCompleteCount())
            .stateBatches(progress.batches().stream().map(ShareStateMessages::inWrite).toList());
    var topic =
        new WriteShareGroupStateRequest.WriteStateData()
            .topicId(key.topicId())
            .partitions(List.of(partition));
    return new WriteShareGroupStateRequest().groupId(key.groupId()).topics(List.of(topic));
  }

  public static ShareState stateOf(WriteShareGroupStateRequest.PartitionData write) {
    List<StateBatch> batches =
        write.stateBatches().stream().map(ShareStateMessages::batchOf).toList();
    return new ShareState(
        write.stateEpoch(),
        write.leaderEpoch(),
        new ShareProgress(write.startOffset(), write.deliveryCompleteCount(), batches));
  }

  static ShareState stateOf(ReadShareGroupStateResponse.PartitionResult read, int leaderEpoch) {
    List<StateBatch> batches =
        read.stateBatches().stream().map(ShareStateMessages::batchOf).toList();
    return new ShareState(
        read.stateEpoch(), leaderEpoch, new ShareProgress(read.startOffset(), -1, batches));
  }

  public static ReadShareGroupStateResponse.PartitionResult resultOf(ShareState state) {
    return new ReadShareGroupStateResponse.PartitionResult()
        .stateEpoch(state.stateEpoch())
        .startOffset(state.progress().startOffset())
        .stateBatches(state.progress().batches().stream().map(ShareStateMessages::inRead).toList());
  }

  private static StateBatch batchOf(WriteShareGroupStateRequest.StateBatch it) {
    return StateBatch.of(
        it.firstOffset(),
        it.lastOffset(),
        it.deliveryState(),
        it.deliveryCount(),
        it.unknownTaggedFields());
  }

  private static StateBatch batchOf(ReadShareGroupStateResponse.StateBatch it) {
    return StateBatch.of(
        it.firstOffset(),
        it.lastOffset(),
        it.deliveryState(),
        it.deliveryCount(),
        it.unknownTaggedFields());
  }

  private static WriteShareGroupStateRequest.StateBatch inWrite(StateBatch it) {
    return new WriteShareGroupStateRequest.StateBatch()
        .firstOffset(it.firstOffset())
        .lastOffset(it.lastOffset())
        .deliveryState(it.state())
        .deliveryCount(it.deliveryCount())
        .unknownTaggedFields(it.taggedFields());
  }

  private static ReadShareGroupStateResponse.StateBatch inRead(StateBatch it) {
    return new ReadShareGroupStateResponse.StateBatch()
        .firstOffset(it.firstOffset())
        .lastOffset(it.lastOffset())
        .deliveryState(it.state())
        .deliveryCount(it.deliveryCount())
        .unknownTaggedFields(it.taggedFields());
  }

  /**
   * Checks the error code in another broker's response.
   *
   * @throws RefusedException unless the code is NONE
   */
  static void requireSuccess(short errorCode, @Nullable String message) {
    ErrorCode error =
        Objects.requireNonNullElse(ErrorCode.forCode(errorCode), ErrorCode.UNKNOWN_SERVER_ERROR);
    if (error != ErrorCode.NONE) {
      throw new RefusedException(error, message == null ? error.message() : message);
    }
  }

  /** Returns the single result of a request for one partition. */
  static <T> T only(List<T> results) {
    if (results.size() != 1) {
      throw new RefusedException(
          ErrorCode.UNKNOWN_SERVER_ERROR,
          "Another broker sent " + results.size() + " results for one partition");
    }
    return results.getFirst();
  }
}
