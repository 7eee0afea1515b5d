package io.barnabas.broker;

import static io.barnabas.broker.ApiRow.controller;
import static io.barnabas.broker.ApiRow.voter;
import static io.barnabas.broker.handler.ControllerRequestHandler.asking;
import static io.barnabas.broker.handler.ControllerRequestHandler.submitting;
import static io.barnabas.metadata.acl.Operation.ALTER;
import static io.barnabas.metadata.acl.Operation.CLUSTER_ACTION;
import static io.barnabas.metadata.acl.Operation.DESCRIBE;
import static io.barnabas.metadata.acl.ResourceType.CLUSTER;

import io.barnabas.broker.controller.DescribeControllerHandler;
import io.barnabas.broker.controller.EnvelopeHandler;
import io.barnabas.broker.controller.QuorumHandler;
import io.barnabas.broker.handler.TaskStatusHandler;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.metadata.acl.Operation;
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
                          CLUSTER_ACTION,
                          Optional.empty(),
                          new DescribeControllerHandler(
                              it.nodeId(),
                              it.quorum().orElseThrow().listenerName(),
                              it.quorum().orElseThrow()::leaderId,
                              it.image())))
              .needs(ALTER, CLUSTER)
              .needs(CLUSTER_ACTION, CLUSTER),
          controller(
                  ApiKey.BROKER_REGISTRATION,
                  it ->
                      asking(
                          CLUSTER_ACTION,
                          it.sessions()::register,
                          it.home(),
                          e -> new BrokerRegistrationResponse().errorCode(e)))
              .needs(CLUSTER_ACTION, CLUSTER),
          controller(ApiKey.BROKER_HEARTBEAT, it -> heartbeats(it)).needs(CLUSTER_ACTION, CLUSTER),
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
          voter(ApiKey.ENVELOPE, _ -> new EnvelopeHandler()).needs(CLUSTER_ACTION, CLUSTER),
          command(
              ApiKey.ALLOCATE_PRODUCER_IDS,
              Command.AllocateProducerIds::new,
              e -> new AllocateProducerIdsResponse().errorCode(e)),

          // What the nodes of a quorum ask each other
          controller(
                  ApiKey.FETCH, it -> QuorumHandler.following(it.home(), it.store(), it.sessions()))
              .needs(CLUSTER_ACTION, CLUSTER),
          controller(
                  ApiKey.FETCH_SNAPSHOT,
                  it ->
                      new QuorumHandler<>(
                          it.home(),
                          it.store(),
                          CLUSTER_ACTION,
                          e -> new FetchSnapshotResponse().errorCode(e)))
              .needs(CLUSTER_ACTION, CLUSTER),
          raft(ApiKey.VOTE, CLUSTER_ACTION, e -> new VoteResponse().errorCode(e)),
          raft(
              ApiKey.BEGIN_QUORUM_EPOCH,
              CLUSTER_ACTION,
              e -> new BeginQuorumEpochResponse().errorCode(e)),
          raft(
              ApiKey.END_QUORUM_EPOCH,
              CLUSTER_ACTION,
              e -> new EndQuorumEpochResponse().errorCode(e)),
          raft(ApiKey.DESCRIBE_QUORUM, DESCRIBE, e -> new DescribeQuorumResponse().errorCode(e)),
          raft(ApiKey.ADD_RAFT_VOTER, ALTER, e -> new AddRaftVoterResponse().errorCode(e)),
          raft(ApiKey.REMOVE_RAFT_VOTER, ALTER, e -> new RemoveRaftVoterResponse().errorCode(e)),
          raft(
              ApiKey.UPDATE_RAFT_VOTER,
              CLUSTER_ACTION,
              e -> new UpdateRaftVoterResponse().errorCode(e)));

  private ControllerApis() {}

  /** What a broker has the controller decide. */
  private static <Q extends Message, R extends Message> ApiRow<ControllerParts> command(
      ApiKey key, Function<Q, Command<R>> command, Function<Short, R> refusal) {
    return controller(key, it -> submitting(CLUSTER_ACTION, command, it.controller(), refusal))
        .needs(CLUSTER_ACTION, CLUSTER);
  }

  /** What the Raft library answers. */
  private static ApiRow<ControllerParts> raft(
      ApiKey key, Operation operation, Function<Short, Message> refusal) {
    return voter(key, it -> new QuorumHandler<>(it.home(), it.store(), operation, refusal))
        .needs(operation, CLUSTER);
  }

  private static ApiHandler<BrokerHeartbeatRequest> heartbeats(ControllerParts parts) {
    return call -> {
      long connection = call.connection().id();
      asking(
              CLUSTER_ACTION,
              (BrokerHeartbeatRequest request) -> parts.sessions().heartbeat(request, connection),
              parts.home(),
              e -> new BrokerHeartbeatResponse().errorCode(e))
          .handle(call);
    };
  }
}
