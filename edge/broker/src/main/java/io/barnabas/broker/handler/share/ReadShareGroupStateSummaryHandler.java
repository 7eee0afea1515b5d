package io.barnabas.broker.handler.share;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.share.state.ShareCoordinator;
import io.barnabas.coordinator.share.state.ShareStateSummary;
import io.barnabas.protocol.message.ReadShareGroupStateSummaryRequest;
import io.barnabas.protocol.message.ReadShareGroupStateSummaryRequest.PartitionData;
import io.barnabas.protocol.message.ReadShareGroupStateSummaryResponse;
import io.barnabas.protocol.message.ReadShareGroupStateSummaryResponse.PartitionResult;
import io.barnabas.protocol.message.ReadShareGroupStateSummaryResponse.ReadStateSummaryResult;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Tells another broker how far share partitions have come. */
public record ReadShareGroupStateSummaryHandler(HostedCoordinators<ShareCoordinator> coordinators)
    implements ApiHandler<ReadShareGroupStateSummaryRequest> {
  @Override
  public void handle(Call<ReadShareGroupStateSummaryRequest> call) {
    var state = new ShareStateCall(call, coordinators, call.request().groupId());
    var topics = call.request().topics().stream().filter(it -> !it.partitions().isEmpty()).toList();
    call.answer(
        state
            .each(topics, topic -> ask(state, topic.topicId(), topic.partitions()))
            .thenApply(new ReadShareGroupStateSummaryResponse()::results));
  }

  private static CompletionStage<ReadStateSummaryResult> ask(
      ShareStateCall state, Uuid topicId, List<PartitionData> partitions) {
    return state
        .each(partitions, it -> ask(state, topicId, it))
        .thenApply(new ReadStateSummaryResult().topicId(topicId)::partitions);
  }

  private static CompletionStage<PartitionResult> ask(
      ShareStateCall state, Uuid topicId, PartitionData partition) {
    return state
        .ask(
            topicId,
            partition.partition(),
            (coordinator, key) ->
                coordinator.summarize(key).thenAnswer(ReadShareGroupStateSummaryHandler::resultOf),
            (code, message) -> new PartitionResult().errorCode(code).errorMessage(message))
        .thenApply(result -> result.partition(partition.partition()));
  }

  private static PartitionResult resultOf(ShareStateSummary summary) {
    return new PartitionResult()
        .stateEpoch(summary.stateEpoch())
        .leaderEpoch(summary.leaderEpoch())
        .startOffset(summary.startOffset())
        .deliveryCompleteCount(summary.deliveryCompleteCount());
  }
}
