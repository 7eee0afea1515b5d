package io.barnabas.broker.handler.group;

import static io.barnabas.config.acl.ResourceType.GROUP;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeGroupsRequest;
import io.barnabas.protocol.message.DescribeGroupsResponse;
import io.barnabas.protocol.message.DescribeGroupsResponse.DescribedGroup;
import java.util.concurrent.CompletionStage;

/** Tells of classic groups; of others, it says that there is no such group. */
public final class DescribeGroupsHandler implements ApiHandler<DescribeGroupsRequest> {
  private static final String NOT_THERE = "Dead";

  /** Before, a group that is not there is dead, which is no error (KIP-1043). */
  private static final short FIRST_VERSION_WITH_NOT_FOUND = 6;

  private final HostedCoordinators<GroupCoordinator> coordinators;

  public DescribeGroupsHandler(HostedCoordinators<GroupCoordinator> coordinators) {
    this.coordinators = coordinators;
  }

  @Override
  public void handle(Call<DescribeGroupsRequest> call) {
    call.answer(
        Stages.gather(call.request().groups(), groupId -> describe(call, groupId))
            .thenApply(new DescribeGroupsResponse()::groups));
  }

  private CompletionStage<DescribedGroup> describe(
      Call<DescribeGroupsRequest> call, String groupId) {
    return coordinators
        .askFor(call, GROUP, groupId, coordinator -> describe(coordinator, groupId, call.version()))
        .thenCompose(call.rights().deciding(group -> withOperations(call, group)))
        .exceptionally(
            Failure.coded(code -> new DescribedGroup().groupId(groupId).errorCode(code)));
  }

  private static Decision<DescribedGroup> describe(
      GroupCoordinator coordinator, String groupId, short version) {
    DescribedGroup group = coordinator.describeClassicGroup(groupId);
    return Decision.answer(group == null ? notThere(groupId, version) : group);
  }

  private static DescribedGroup notThere(String groupId, short version) {
    DescribedGroup group = new DescribedGroup().groupId(groupId).groupState(NOT_THERE);
    return version < FIRST_VERSION_WITH_NOT_FOUND
        ? group
        : group
            .errorCode(ErrorCode.GROUP_ID_NOT_FOUND.code())
            .errorMessage(RefusedException.shortened("There is no classic group " + groupId));
  }

  private static DescribedGroup withOperations(
      Call<DescribeGroupsRequest> call, DescribedGroup group) {
    return call.request().includeAuthorizedOperations()
            && group.errorCode() == ErrorCode.NONE.code()
        ? group.authorizedOperations(call.rights().operationsOn(GROUP, group.groupId()))
        : group;
  }
}
