package io.barnabas.broker.handler.group;

import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.access.Sifted;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.group.ProtocolGate;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.share.ShareGroups;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DeleteShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DeleteShareGroupOffsetsResponse;
import io.barnabas.protocol.message.DeleteShareGroupOffsetsResponse.DeleteShareGroupOffsetsResponseTopic;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Deletes an empty share group's offsets for the given topics. */
public record DeleteShareGroupOffsetsHandler(
    HostedCoordinators<GroupCoordinator> coordinators, ProtocolGate gate)
    implements ApiHandler<DeleteShareGroupOffsetsRequest> {
  @Override
  public void handle(Call<DeleteShareGroupOffsetsRequest> call) {
    call.answer(
        gate.ifAllowed(call, call.request().groupId(), () -> delete(call))
            .exceptionally(
                Failure.explained(
                    (code, message) ->
                        new DeleteShareGroupOffsetsResponse()
                            .errorCode(code)
                            .errorMessage(message))));
  }

  private CompletionStage<DeleteShareGroupOffsetsResponse> delete(
      Call<DeleteShareGroupOffsetsRequest> call) {
    String groupId = call.request().groupId();
    GroupChecks.requireId(groupId);
    Sifted<String> topics =
        Sifted.of(
            call.request().topics().stream().map(it -> it.topicName()).toList(),
            name -> call.rights().allow(TOPIC, name));
    ErrorCode error = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    List<DeleteShareGroupOffsetsResponseTopic> refused =
        topics.refused().stream()
            .map(
                name ->
                    new DeleteShareGroupOffsetsResponseTopic()
                        .topicName(name)
                        .errorCode(error.code())
                        .errorMessage(error.message()))
            .toList();
    return coordinators
        .ask(
            call.shard(),
            groupId,
            it -> ShareGroups.of(it).offsets().delete(groupId, topics.allowed()))
        .thenApply(
            results ->
                new DeleteShareGroupOffsetsResponse().responses(Sifted.together(results, refused)));
  }
}
