package io.barnabas.broker.handler.share;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.share.ShareStateMessages;
import io.barnabas.coordinator.share.state.ShareCoordinator;
import io.barnabas.protocol.message.WriteShareGroupStateRequest;
import io.barnabas.protocol.message.WriteShareGroupStateRequest.PartitionData;
import io.barnabas.protocol.message.WriteShareGroupStateResponse;
import io.barnabas.protocol.message.WriteShareGroupStateResponse.PartitionResult;
import io.barnabas.protocol.message.WriteShareGroupStateResponse.WriteStateResult;
import io.barnabas.protocol.primitive.Uuid;
import java.util.concurrent.CompletionStage;

/** Stores share state for a partition's leader on another broker. */
public record WriteShareGroupStateHandler(HostedCoordinators<ShareCoordinator> coordinators)
    implements ApiHandler<WriteShareGroupStateRequest> {
  @Override
  public void handle(Call<WriteShareGroupStateRequest> call) {
    var state = new ShareStateCall(call, coordinators, call.request().groupId());
    call.answer(
        state
            .each(
                call.request().topics(),
                topic -> topic.partitions(),
                (topic, it) -> ask(state, topic.topicId(), it),
                topic -> new WriteStateResult().topicId(topic.topicId())::partitions)
            .thenApply(new WriteShareGroupStateResponse()::results));
  }

  private static CompletionStage<PartitionResult> ask(
      ShareStateCall state, Uuid topicId, PartitionData partition) {
    return state
        .ask(
            topicId,
            partition.partition(),
            (coordinator, key) ->
                coordinator
                    .write(key, ShareStateMessages.stateOf(partition))
                    .thenAnswer(_ -> new PartitionResult()),
            (code, message) -> new PartitionResult().errorCode(code).errorMessage(message))
        .thenApply(result -> result.partition(partition.partition()));
  }
}
