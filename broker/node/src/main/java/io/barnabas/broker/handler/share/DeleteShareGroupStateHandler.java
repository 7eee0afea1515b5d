package io.barnabas.broker.handler.share;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.share.state.ShareCoordinator;
import io.barnabas.protocol.message.DeleteShareGroupStateRequest;
import io.barnabas.protocol.message.DeleteShareGroupStateRequest.PartitionData;
import io.barnabas.protocol.message.DeleteShareGroupStateResponse;
import io.barnabas.protocol.message.DeleteShareGroupStateResponse.DeleteStateResult;
import io.barnabas.protocol.message.DeleteShareGroupStateResponse.PartitionResult;
import io.barnabas.protocol.primitive.Uuid;
import java.util.concurrent.CompletionStage;

/** Deletes share state for a group coordinator on another broker. */
public record DeleteShareGroupStateHandler(HostedCoordinators<ShareCoordinator> coordinators)
    implements ApiHandler<DeleteShareGroupStateRequest> {
  @Override
  public void handle(Call<DeleteShareGroupStateRequest> call) {
    var state = new ShareStateCall(call, coordinators, call.request().groupId());
    call.answer(
        state
            .each(
                call.request().topics(),
                topic -> topic.partitions(),
                (topic, it) -> ask(state, topic.topicId(), it),
                topic -> new DeleteStateResult().topicId(topic.topicId())::partitions)
            .thenApply(new DeleteShareGroupStateResponse()::results));
  }

  private static CompletionStage<PartitionResult> ask(
      ShareStateCall state, Uuid topicId, PartitionData partition) {
    return state
        .ask(
            topicId,
            partition.partition(),
            (coordinator, key) -> coordinator.delete(key).thenAnswer(_ -> new PartitionResult()),
            (code, message) -> new PartitionResult().errorCode(code).errorMessage(message))
        .thenApply(result -> result.partition(partition.partition()));
  }
}
