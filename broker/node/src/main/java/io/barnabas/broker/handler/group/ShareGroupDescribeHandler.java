package io.barnabas.broker.handler.group;

import static io.barnabas.config.acl.ResourceType.GROUP;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.group.ProtocolGate;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.share.ShareGroups;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.message.ShareGroupDescribeRequest;
import io.barnabas.protocol.message.ShareGroupDescribeResponse;
import io.barnabas.protocol.message.ShareGroupDescribeResponse.DescribedGroup;
import io.barnabas.protocol.message.ShareGroupDescribeResponse.TopicPartitions;
import java.util.concurrent.CompletionStage;

/** Routes ShareGroupDescribe to the groups' coordinators. */
public record ShareGroupDescribeHandler(
    HostedCoordinators<GroupCoordinator> coordinators, ProtocolGate gate)
    implements ApiHandler<ShareGroupDescribeRequest> {
  @Override
  public void handle(Call<ShareGroupDescribeRequest> call) {
    call.answer(
        Stages.gather(
                call.request().groupIds().stream().distinct().toList(), id -> describe(call, id))
            .thenApply(groups -> new ShareGroupDescribeResponse().groups(groups)));
  }

  private CompletionStage<DescribedGroup> describe(
      Call<ShareGroupDescribeRequest> call, String groupId) {
    return gate.ifAllowed(
            call,
            groupId,
            () -> {
              GroupChecks.requireId(groupId);
              return coordinators.ask(
                  call.shard(),
                  groupId,
                  it -> Decision.answer(ShareGroups.of(it).describe(groupId)));
            })
        .thenCompose(call.rights().deciding(group -> checked(call, group)))
        .exceptionally(
            Failure.explained(
                (code, message) ->
                    new DescribedGroup().groupId(groupId).errorCode(code).errorMessage(message)));
  }

  private static DescribedGroup checked(
      Call<ShareGroupDescribeRequest> call, DescribedGroup group) {
    GroupChecks.requireSeen(
        call.rights(),
        group.members().stream()
            .flatMap(member -> member.assignment().topicPartitions().stream())
            .map(TopicPartitions::topicName));
    return call.request().includeAuthorizedOperations()
        ? group.authorizedOperations(call.rights().operationsOn(GROUP, group.groupId()))
        : group;
  }
}
