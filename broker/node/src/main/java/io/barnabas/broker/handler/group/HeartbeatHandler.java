package io.barnabas.broker.handler.group;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.HeartbeatRequest;
import io.barnabas.protocol.message.HeartbeatResponse;

/** Keeps a member of a classic group alive, and tells it when it is to join again. */
public final class HeartbeatHandler implements ApiHandler<HeartbeatRequest> {
  private final HostedCoordinators<GroupCoordinator> coordinators;

  public HeartbeatHandler(HostedCoordinators<GroupCoordinator> coordinators) {
    this.coordinators = coordinators;
  }

  @Override
  public void handle(Call<HeartbeatRequest> call) {
    HeartbeatRequest request = call.request();
    call.answer(
        coordinators
            .askForMember(call, request.groupId(), it -> it.heartbeat(request))
            .exceptionally(Failure.told(why -> refusal(why.error()))));
  }

  /** A session does not run while its coordinator is loading: to that, every member is alive. */
  private static HeartbeatResponse refusal(ErrorCode error) {
    ErrorCode told = error == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS ? ErrorCode.NONE : error;
    return new HeartbeatResponse().errorCode(told.code());
  }
}
