package io.barnabas.simulator.cluster;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.DescribeQuorumRequest;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import io.barnabas.protocol.message.DescribeQuorumResponse.ReplicaState;
import io.barnabas.protocol.message.RemoveRaftVoterRequest;
import java.util.List;

/**
 * Asks all controllers again and again whether they lead, and who votes. Like an operator, it takes
 * the vote from a controller that is gone for good.
 */
final class QuorumWitness {
  private static final long PAUSE_NS = 150_000_000;

  private final ClusterClients clients;
  private final SimulatedCluster cluster;
  private final ClusterClients.Connections connections;
  private DescribeQuorumResponse.PartitionData latest = new DescribeQuorumResponse.PartitionData();

  QuorumWitness(ClusterClients clients, SimulatedCluster cluster) {
    this.clients = clients;
    this.cluster = cluster;
    connections = clients.newConnections();
  }

  void start() {
    start(PAUSE_NS);
  }

  void start(long pauseNs) {
    cluster.controllerIds().forEach(this::ask);
    clients.later(pauseNs, () -> start(pauseNs));
  }

  /** The controller that led last. */
  int leader() {
    return latest.leaderId();
  }

  /** The epoch in which it led. */
  int epoch() {
    return latest.leaderEpoch();
  }

  /** Its node, in a cluster that has lost none. */
  ClusterNode activeController() {
    return cluster.broker(leader());
  }

  /** Whether all controllers vote, and no disk that was lost does. */
  boolean seesAllVote() {
    return latest.currentVoters().stream()
            .map(ReplicaState::replicaId)
            .sorted()
            .toList()
            .equals(cluster.controllerIds())
        && latest.currentVoters().stream()
            .map(ReplicaState::replicaDirectoryId)
            .noneMatch(cluster.lostDirectories()::contains);
  }

  private void ask(int controller) {
    DescribeQuorumRequest.TopicData log =
        new DescribeQuorumRequest.TopicData()
            .topicName("__cluster_metadata")
            .partitions(List.of(new DescribeQuorumRequest.PartitionData()));
    connections
        .toController(controller)
        .ask(
            2,
            new DescribeQuorumRequest().topics(List.of(log)),
            DescribeQuorumResponse.class,
            answer ->
                answer
                    .topics()
                    .forEach(topic -> onAnswer(controller, topic.partitions().getFirst())),
            () -> {});
  }

  private void onAnswer(int controller, DescribeQuorumResponse.PartitionData quorum) {
    if (quorum.errorCode() != ErrorCode.NONE.code()) {
      return;
    }
    cluster.history().onLeading(quorum.leaderEpoch(), controller);
    if (quorum.leaderEpoch() >= latest.leaderEpoch()) {
      latest = quorum;
      List<Integer> controllers = cluster.controllerIds();
      quorum.currentVoters().stream()
          .filter(voter -> !controllers.contains(voter.replicaId()))
          .forEach(this::remove);
    }
  }

  private void remove(ReplicaState voter) {
    connections
        .toController(leader())
        .ask(
            0,
            new RemoveRaftVoterRequest()
                .clusterId(null)
                .voterId(voter.replicaId())
                .voterDirectoryId(voter.replicaDirectoryId()),
            Message.class,
            _ -> {},
            () -> {});
  }
}
