package io.barnabas.broker.handler.group;

import static io.barnabas.config.acl.ResourceType.GROUP;
import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.access.Sifted;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.OffsetDeleteRequest;
import io.barnabas.protocol.message.OffsetDeleteRequest.OffsetDeleteRequestTopic;
import io.barnabas.protocol.message.OffsetDeleteResponse;
import io.barnabas.protocol.message.OffsetDeleteResponse.OffsetDeleteResponsePartition;
import io.barnabas.protocol.message.OffsetDeleteResponse.OffsetDeleteResponseTopic;
import java.util.concurrent.CompletionStage;

/** Has a group's coordinator delete single offsets. */
public final class OffsetDeleteHandler implements ApiHandler<OffsetDeleteRequest> {
  private final HostedCoordinators<GroupCoordinator> coordinators;

  public OffsetDeleteHandler(HostedCoordinators<GroupCoordinator> coordinators) {
    this.coordinators = coordinators;
  }

  @Override
  public void handle(Call<OffsetDeleteRequest> call) {
    OffsetDeleteRequest request = call.request();
    call.answer(
        call.rights()
            .ifAllowed(GROUP, request.groupId(), () -> delete(call))
            .exceptionally(Failure.coded(code -> new OffsetDeleteResponse().errorCode(code))));
  }

  private CompletionStage<OffsetDeleteResponse> delete(Call<OffsetDeleteRequest> call) {
    OffsetDeleteRequest request = call.request();
    Sifted<OffsetDeleteRequestTopic> topics =
        Sifted.of(request.topics(), topic -> call.rights().allow(TOPIC, topic.name()));
    request.topics(topics.allowed());
    return coordinators
        .ask(call.shard(), request.groupId(), coordinator -> coordinator.offsets().delete(request))
        .thenApply(
            answer ->
                answer.errorCode() != ErrorCode.NONE.code()
                    ? answer
                    : answer.topics(
                        Sifted.together(
                            answer.topics(),
                            topics.refused().stream().map(OffsetDeleteHandler::refusal).toList())));
  }

  private static OffsetDeleteResponseTopic refusal(OffsetDeleteRequestTopic topic) {
    return new OffsetDeleteResponseTopic()
        .name(topic.name())
        .partitions(
            topic.partitions().stream()
                .map(
                    partition ->
                        new OffsetDeleteResponsePartition()
                            .partitionIndex(partition.partitionIndex())
                            .errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()))
                .toList());
  }
}
