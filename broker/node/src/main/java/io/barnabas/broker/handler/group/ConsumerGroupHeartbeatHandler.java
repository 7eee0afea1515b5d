package io.barnabas.broker.handler.group;

import static io.barnabas.config.acl.ResourceType.GROUP;
import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.HeartbeatSender;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Passes the heartbeats of consumer groups (KIP-848) on to their coordinators. */
public final class ConsumerGroupHeartbeatHandler
    implements ApiHandler<ConsumerGroupHeartbeatRequest> {
  private final HostedCoordinators<GroupCoordinator> coordinators;
  private final BooleanSupplier isOffered;

  /**
   * @param isOffered whether the broker and its cluster have the protocol
   */
  public ConsumerGroupHeartbeatHandler(
      HostedCoordinators<GroupCoordinator> coordinators, BooleanSupplier isOffered) {
    this.coordinators = coordinators;
    this.isOffered = isOffered;
  }

  @Override
  public void handle(Call<ConsumerGroupHeartbeatRequest> call) {
    if (!isOffered.getAsBoolean()) {
      call.answer(
          new ConsumerGroupHeartbeatResponse().errorCode(ErrorCode.UNSUPPORTED_VERSION.code()));
      return;
    }
    ConsumerGroupHeartbeatRequest request = call.request();
    HeartbeatSender sender =
        Requesters.ofConsumer(call, () -> coordinators.shardOf(request.groupId()));
    call.answer(
        call.rights()
            .ifAllowed(
                GROUP,
                request.groupId(),
                () -> {
                  requireTopics(call);
                  return coordinators.askAsMember(
                      call.shard(),
                      request.groupId(),
                      coordinator -> coordinator.consumer().heartbeat(request, sender));
                })
            .exceptionally(
                Failure.explained(
                    (code, why) ->
                        new ConsumerGroupHeartbeatResponse().errorCode(code).errorMessage(why))));
  }

  /** Nobody learns by a subscription of topics that it may not see. */
  private static void requireTopics(Call<ConsumerGroupHeartbeatRequest> call) {
    List<String> topics = call.request().subscribedTopicNames();
    if (topics != null) {
      topics.forEach(topic -> call.rights().require(TOPIC, topic));
    }
  }
}
