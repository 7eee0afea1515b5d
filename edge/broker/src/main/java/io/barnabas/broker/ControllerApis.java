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
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.ApiKey;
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

/** Lists the APIs that only the listeners of controllers serve; a part of {@link ServedApis}. */
final class ControllerApis {
  static final List<ApiRow<?>> ROWS =
      List.of(
          // What brokers ask the controller
          voter(
                  ApiKey.DESCRIBE_CLUSTER,
                  it ->
                      new DescribeControllerHandler(
                          it.nodeId(),
                          it.quorum().orElseThrow().listenerName(),
                          it.quorum().orElseThrow()::leaderId,
                          it.image()))
              .needs(ALTER, CLUSTER),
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
          controller(
                  ApiKey.ALTER_PARTITION,
                  it ->
                      submitting(
                          CLUSTER_ACTION,
                          Command.AlterPartition::new,
                          it.controller(),
                          e -> new AlterPartitionResponse().errorCode(e)))
              .needs(CLUSTER_ACTION, CLUSTER),
          controller(
                  ApiKey.ASSIGN_REPLICAS_TO_DIRS,
                  it ->
                      submitting(
                          CLUSTER_ACTION,
                          Command.AssignReplicasToDirs::new,
                          it.controller(),
                          e -> new AssignReplicasToDirsResponse().errorCode(e)))
              .needs(CLUSTER_ACTION, CLUSTER),
          voter(
                  ApiKey.CONTROLLER_REGISTRATION,
                  it ->
                      submitting(
                          CLUSTER_ACTION,
                          Command.RegisterController::new,
                          it.controller(),
                          e -> new ControllerRegistrationResponse().errorCode(e)))
              .needs(CLUSTER_ACTION, CLUSTER),
          voter(ApiKey.ENVELOPE, _ -> new EnvelopeHandler()).needs(CLUSTER_ACTION, CLUSTER),
          controller(
                  ApiKey.ALLOCATE_PRODUCER_IDS,
                  it ->
                      submitting(
                          CLUSTER_ACTION,
                          Command.AllocateProducerIds::new,
                          it.controller(),
                          e -> new AllocateProducerIdsResponse().errorCode(e)))
              .needs(CLUSTER_ACTION, CLUSTER),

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
          voter(
                  ApiKey.VOTE,
                  it ->
                      new QuorumHandler<>(
                          it.home(),
                          it.store(),
                          CLUSTER_ACTION,
                          e -> new VoteResponse().errorCode(e)))
              .needs(CLUSTER_ACTION, CLUSTER),
          voter(
                  ApiKey.BEGIN_QUORUM_EPOCH,
                  it ->
                      new QuorumHandler<>(
                          it.home(),
                          it.store(),
                          CLUSTER_ACTION,
                          e -> new BeginQuorumEpochResponse().errorCode(e)))
              .needs(CLUSTER_ACTION, CLUSTER),
          voter(
                  ApiKey.END_QUORUM_EPOCH,
                  it ->
                      new QuorumHandler<>(
                          it.home(),
                          it.store(),
                          CLUSTER_ACTION,
                          e -> new EndQuorumEpochResponse().errorCode(e)))
              .needs(CLUSTER_ACTION, CLUSTER),
          voter(
                  ApiKey.DESCRIBE_QUORUM,
                  it ->
                      new QuorumHandler<>(
                          it.home(),
                          it.store(),
                          DESCRIBE,
                          e -> new DescribeQuorumResponse().errorCode(e)))
              .needs(DESCRIBE, CLUSTER),
          voter(
                  ApiKey.ADD_RAFT_VOTER,
                  it ->
                      new QuorumHandler<>(
                          it.home(),
                          it.store(),
                          ALTER,
                          e -> new AddRaftVoterResponse().errorCode(e)))
              .needs(ALTER, CLUSTER),
          voter(
                  ApiKey.REMOVE_RAFT_VOTER,
                  it ->
                      new QuorumHandler<>(
                          it.home(),
                          it.store(),
                          ALTER,
                          e -> new RemoveRaftVoterResponse().errorCode(e)))
              .needs(ALTER, CLUSTER),
          voter(
                  ApiKey.UPDATE_RAFT_VOTER,
                  it ->
                      new QuorumHandler<>(
                          it.home(),
                          it.store(),
                          CLUSTER_ACTION,
                          e -> new UpdateRaftVoterResponse().errorCode(e)))
              .needs(CLUSTER_ACTION, CLUSTER));

  private ControllerApis() {}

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
