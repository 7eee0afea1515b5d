package io.barnabas.broker.handler.group;

import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.group.ProtocolGate;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.HeartbeatSender;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.share.ShareGroups;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Passes the heartbeats of share groups (KIP-932) on to their coordinators. */
public record ShareGroupHeartbeatHandler(
    HostedCoordinators<GroupCoordinator> coordinators, ProtocolGate gate)
    implements ApiHandler<ShareGroupHeartbeatRequest> {
  @Override
  public void handle(Call<ShareGroupHeartbeatRequest> call) {
    call.answer(
        gate.ifAllowed(call, call.request().groupId(), () -> heartbeat(call))
            .exceptionally(
                Failure.explained(
                    (code, message) ->
                        new ShareGroupHeartbeatResponse().errorCode(code).errorMessage(message))));
  }

  private CompletionStage<ShareGroupHeartbeatResponse> heartbeat(
      Call<ShareGroupHeartbeatRequest> call) {
    ShareGroupHeartbeatRequest request = call.request();
    List<String> topics = request.subscribedTopicNames();
    if (topics != null) {
      topics.forEach(topic -> call.rights().require(TOPIC, topic));
    }
    HeartbeatSender sender = Requesters.ofHeartbeat(call);
    return coordinators.askAsMember(
        call.shard(), request.groupId(), it -> ShareGroups.of(it).heartbeat(request, sender));
  }
}
