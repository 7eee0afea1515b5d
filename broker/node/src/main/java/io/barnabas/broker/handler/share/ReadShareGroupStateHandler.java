package io.barnabas.broker.handler.share;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.share.ShareStateMessages;
import io.barnabas.coordinator.share.state.ShareCoordinator;
import io.barnabas.protocol.message.ReadShareGroupStateRequest;
import io.barnabas.protocol.message.ReadShareGroupStateRequest.PartitionData;
import io.barnabas.protocol.message.ReadShareGroupStateResponse;
import io.barnabas.protocol.message.ReadShareGroupStateResponse.PartitionResult;
import io.barnabas.protocol.message.ReadShareGroupStateResponse.ReadStateResult;
import io.barnabas.protocol.primitive.Uuid;
import java.util.concurrent.CompletionStage;

/** Gives share state to a partition's leader on another broker. */
public record ReadShareGroupStateHandler(HostedCoordinators<ShareCoordinator> coordinators)
    implements ApiHandler<ReadShareGroupStateRequest> {
  @Override
  public void handle(Call<ReadShareGroupStateRequest> call) {
    var state = new ShareStateCall(call, coordinators, call.request().groupId());
    call.answer(
        state
            .each(
                call.request().topics(),
                topic -> topic.partitions(),
                (topic, it) -> ask(state, topic.topicId(), it),
                topic -> new ReadStateResult().topicId(topic.topicId())::partitions)
            .thenApply(new ReadShareGroupStateResponse()::results));
  }

  private static CompletionStage<PartitionResult> ask(
      ShareStateCall state, Uuid topicId, PartitionData partition) {
    return state
        .ask(
            topicId,
            partition.partition(),
            (coordinator, key) ->
                coordinator
                    .read(key, partition.leaderEpoch())
                    .thenAnswer(ShareStateMessages::resultOf),
            (code, message) -> new PartitionResult().errorCode(code).errorMessage(message))
        .thenApply(result -> result.partition(partition.partition()));
  }
}
