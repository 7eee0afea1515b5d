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
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest;
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.barnabas.protocol.message.AlterShareGroupOffsetsResponse;
import io.barnabas.protocol.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponsePartition;
import io.barnabas.protocol.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponseTopic;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Sets the start offsets of an empty share group. */
public record AlterShareGroupOffsetsHandler(
    HostedCoordinators<GroupCoordinator> coordinators, ProtocolGate gate)
    implements ApiHandler<AlterShareGroupOffsetsRequest> {
  @Override
  public void handle(Call<AlterShareGroupOffsetsRequest> call) {
    call.answer(
        gate.ifAllowed(call, call.request().groupId(), () -> alter(call))
            .exceptionally(
                Failure.explained(
                    (code, message) ->
                        new AlterShareGroupOffsetsResponse()
                            .errorCode(code)
                            .errorMessage(message))));
  }

  private CompletionStage<AlterShareGroupOffsetsResponse> alter(
      Call<AlterShareGroupOffsetsRequest> call) {
    String groupId = call.request().groupId();
    GroupChecks.requireId(groupId);
    call.rights().expectReset(groupId);
    Sifted<AlterShareGroupOffsetsRequestTopic> topics =
        Sifted.of(call.request().topics(), it -> call.rights().allow(TOPIC, it.topicName()));
    List<AlterShareGroupOffsetsResponseTopic> refused =
        topics.refused().stream().map(AlterShareGroupOffsetsHandler::refusal).toList();
    return coordinators
        .ask(
            call.shard(),
            groupId,
            it -> ShareGroups.of(it).offsets().alter(groupId, topics.allowed()))
        .thenApply(
            results ->
                new AlterShareGroupOffsetsResponse().responses(Sifted.together(results, refused)));
  }

  private static AlterShareGroupOffsetsResponseTopic refusal(
      AlterShareGroupOffsetsRequestTopic topic) {
    ErrorCode error = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    return new AlterShareGroupOffsetsResponseTopic()
        .topicName(topic.topicName())
        .partitions(
            topic.partitions().stream()
                .map(
                    it ->
                        new AlterShareGroupOffsetsResponsePartition()
                            .partitionIndex(it.partitionIndex())
                            .errorCode(error.code())
                            .errorMessage(error.message()))
                .toList());
  }
}
