package io.barnabas.broker.handler.group;

import static io.barnabas.config.acl.ResourceType.GROUP;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.protocol.message.LeaveGroupRequest;
import io.barnabas.protocol.message.LeaveGroupRequest.MemberIdentity;
import io.barnabas.protocol.message.LeaveGroupResponse;
import java.util.List;

/** Lets members leave their group, several at once since version 3 (KIP-345). */
public final class LeaveGroupHandler implements ApiHandler<LeaveGroupRequest> {
  private static final short FIRST_BATCHED_VERSION = 3;

  private final HostedCoordinators<GroupCoordinator> coordinators;

  public LeaveGroupHandler(HostedCoordinators<GroupCoordinator> coordinators) {
    this.coordinators = coordinators;
  }

  @Override
  public void handle(Call<LeaveGroupRequest> call) {
    LeaveGroupRequest request = call.request();
    boolean batched = call.version() >= FIRST_BATCHED_VERSION;
    if (!batched) {
      request.members(List.of(new MemberIdentity().memberId(request.memberId())));
    }
    call.answer(
        coordinators
            .askFor(call, GROUP, request.groupId(), coordinator -> coordinator.leaveGroup(request))
            .thenApply(response -> batched ? response : single(response))
            .exceptionally(Failure.coded(code -> new LeaveGroupResponse().errorCode(code))));
  }

  private static LeaveGroupResponse single(LeaveGroupResponse response) {
    return new LeaveGroupResponse().errorCode(response.members().getFirst().errorCode());
  }
}
