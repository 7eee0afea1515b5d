package io.barnabas.broker;

import static io.barnabas.broker.ApiRow.controller;
import static io.barnabas.broker.ApiRow.voter;
import static io.barnabas.broker.access.ApiPermissions.operationOn;
import static io.barnabas.broker.handler.ControllerRequestHandler.asking;
import static io.barnabas.broker.handler.ControllerRequestHandler.submitting;
import static io.barnabas.config.acl.ResourceType.CLUSTER;

import io.barnabas.broker.controller.DescribeControllerHandler;
import io.barnabas.broker.controller.EnvelopeHandler;
import io.barnabas.broker.controller.QuorumHandler;
import io.barnabas.broker.handler.TaskStatusHandler;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AddRaftVoterResponse;
import io.barnabas.protocol.message.AllocateProducerIdsResponse;
import io.barnabas.protocol.message.AlterPartitionResponse;
import io.barnabas.protocol.message.AssignReplicasToDirsResponse;
import io.barnabas.protocol.message.BeginQuorumEpochResponse;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.BrokerHeartbeatResponse;
import io.barnabas.protocol.message.BrokerRegistrationResponse;
import io.barnabas.protocol.message.ControllerRegistrationResponse;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import io.barnabas.protocol.message.EndQuorumEpochResponse;
import io.barnabas.protocol.message.FetchSnapshotResponse;
import io.barnabas.protocol.message.RemoveRaftVoterResponse;
import io.barnabas.protocol.message.UpdateRaftVoterResponse;
import io.barnabas.protocol.message.VoteResponse;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Lists the APIs that only the listeners of controllers serve; a part of {@link ServedApis}. */
final class ControllerApis {
  static final List<ApiRow<?>> ROWS =
      List.of(
          // What brokers ask the controller
          voter(
              ApiKey.DESCRIBE_CLUSTER,
              it ->
                  new TaskStatusHandler(
                      it.nodeId(),
                      /* isController= */ true,
                      Optional.empty(),
                      it.securityFindings(),
                      it.alerts(),
                      new DescribeControllerHandler(
                          it.nodeId(),
                          it.quorum().orElseThrow().listenerName(),
                          it.config().listeners().advertisedControllers(),
                          it.quorum().orElseThrow()::leaderId,
                          it.image()))),
          controller(
              ApiKey.BROKER_REGISTRATION,
              it ->
                  asking(
                      operationOn(CLUSTER, ApiKey.BROKER_REGISTRATION),
                      it.sessions()::register,
                      it.home(),
                      e -> new BrokerRegistrationResponse().errorCode(e))),
          controller(ApiKey.BROKER_HEARTBEAT, it -> heartbeats(it)),
          command(
              ApiKey.ALTER_PARTITION,
              Command.AlterPartition::new,
              e -> new AlterPartitionResponse().errorCode(e)),
          command(
              ApiKey.ASSIGN_REPLICAS_TO_DIRS,
              Command.AssignReplicasToDirs::new,
              e -> new AssignReplicasToDirsResponse().errorCode(e)),
          command(
                  ApiKey.CONTROLLER_REGISTRATION,
                  Command.RegisterController::new,
                  e -> new ControllerRegistrationResponse().errorCode(e))
              .when(it -> it.quorum().isPresent()),
          voter(ApiKey.ENVELOPE, _ -> new EnvelopeHandler()),
          command(
              ApiKey.ALLOCATE_PRODUCER_IDS,
              Command.AllocateProducerIds::new,
              e -> new AllocateProducerIdsResponse().errorCode(e)),

          // What the nodes of a quorum ask each other
          controller(
              ApiKey.FETCH, it -> QuorumHandler.following(it.home(), it.store(), it.sessions())),
          controller(
              ApiKey.FETCH_SNAPSHOT,
              it ->
                  new QuorumHandler<>(
                      it.home(),
                      it.store(),
                      operationOn(CLUSTER, ApiKey.FETCH_SNAPSHOT),
                      e -> new FetchSnapshotResponse().errorCode(e))),
          raft(ApiKey.VOTE, e -> new VoteResponse().errorCode(e)),
          raft(ApiKey.BEGIN_QUORUM_EPOCH, e -> new BeginQuorumEpochResponse().errorCode(e)),
          raft(ApiKey.END_QUORUM_EPOCH, e -> new EndQuorumEpochResponse().errorCode(e)),
          raft(ApiKey.DESCRIBE_QUORUM, e -> new DescribeQuorumResponse().errorCode(e)),
          raft(ApiKey.ADD_RAFT_VOTER, e -> new AddRaftVoterResponse().errorCode(e)),
          raft(ApiKey.REMOVE_RAFT_VOTER, e -> new RemoveRaftVoterResponse().errorCode(e)),
          raft(ApiKey.UPDATE_RAFT_VOTER, e -> new UpdateRaftVoterResponse().errorCode(e)));

  private ControllerApis() {}

  /** What a broker has the controller decide. */
  private static <Q extends Message, R extends Message> ApiRow<ControllerParts> command(
      ApiKey key, Function<Q, Command<R>> command, Function<Short, R> refusal) {
    return controller(
        key, it -> submitting(operationOn(CLUSTER, key), command, it.controller(), refusal));
  }

  /** What the Raft library answers. */
  private static ApiRow<ControllerParts> raft(ApiKey key, Function<Short, Message> refusal) {
    return voter(
        key, it -> new QuorumHandler<>(it.home(), it.store(), operationOn(CLUSTER, key), refusal));
  }

  private static ApiHandler<BrokerHeartbeatRequest> heartbeats(ControllerParts parts) {
    return call -> {
      long connection = call.connection().id();
      asking(
              call.rights().operationOn(CLUSTER),
              (BrokerHeartbeatRequest request) -> parts.sessions().heartbeat(request, connection),
              parts.home(),
              e -> new BrokerHeartbeatResponse().errorCode(e))
          .handle(call);
    };
  }
}
