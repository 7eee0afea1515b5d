package io.barnabas.broker.handler.share;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.share.state.ShareCoordinator;
import io.barnabas.protocol.message.InitializeShareGroupStateRequest;
import io.barnabas.protocol.message.InitializeShareGroupStateRequest.PartitionData;
import io.barnabas.protocol.message.InitializeShareGroupStateResponse;
import io.barnabas.protocol.message.InitializeShareGroupStateResponse.InitializeStateResult;
import io.barnabas.protocol.message.InitializeShareGroupStateResponse.PartitionResult;
import io.barnabas.protocol.primitive.Uuid;
import java.util.concurrent.CompletionStage;

/** Creates or resets share state for a group coordinator on another broker. */
public record InitializeShareGroupStateHandler(HostedCoordinators<ShareCoordinator> coordinators)
    implements ApiHandler<InitializeShareGroupStateRequest> {
  @Override
  public void handle(Call<InitializeShareGroupStateRequest> call) {
    var state = new ShareStateCall(call, coordinators, call.request().groupId());
    call.answer(
        state
            .each(
                call.request().topics(),
                topic -> topic.partitions(),
                (topic, it) -> ask(state, topic.topicId(), it),
                topic -> new InitializeStateResult().topicId(topic.topicId())::partitions)
            .thenApply(new InitializeShareGroupStateResponse()::results));
  }

  private static CompletionStage<PartitionResult> ask(
      ShareStateCall state, Uuid topicId, PartitionData partition) {
    return state
        .ask(
            topicId,
            partition.partition(),
            (coordinator, key) ->
                coordinator
                    .initialize(key, partition.stateEpoch(), partition.startOffset())
                    .thenAnswer(_ -> new PartitionResult()),
            (code, message) -> new PartitionResult().errorCode(code).errorMessage(message))
        .thenApply(result -> result.partition(partition.partition()));
  }
}
