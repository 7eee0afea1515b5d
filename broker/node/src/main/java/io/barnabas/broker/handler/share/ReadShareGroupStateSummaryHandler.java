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
import java.util.concurrent.CompletionStage;

/** Returns the state summaries of share partitions to another broker. */
public record ReadShareGroupStateSummaryHandler(HostedCoordinators<ShareCoordinator> coordinators)
    implements ApiHandler<ReadShareGroupStateSummaryRequest> {
  @Override
  public void handle(Call<ReadShareGroupStateSummaryRequest> call) {
    var state = new ShareStateCall(call, coordinators, call.request().groupId());
    call.answer(
        state
            .each(
                call.request().topics(),
                topic -> topic.partitions(),
                (topic, it) -> ask(state, topic.topicId(), it),
                topic -> new ReadStateSummaryResult().topicId(topic.topicId())::partitions)
            .thenApply(new ReadShareGroupStateSummaryResponse()::results));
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
