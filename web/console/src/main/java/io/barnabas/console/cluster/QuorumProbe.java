package io.barnabas.console.cluster;

import static io.barnabas.observability.status.ClusterHealth.NO_CONTROLLER;

import io.barnabas.observability.status.ClusterHealth.Quorum;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeQuorumRequest;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import io.barnabas.protocol.message.DescribeQuorumResponse.PartitionData;
import io.barnabas.protocol.message.DescribeQuorumResponse.ReplicaState;
import io.barnabas.protocol.message.ListPartitionReassignmentsRequest;
import io.barnabas.protocol.message.ListPartitionReassignmentsResponse;
import java.util.List;

/**
 * Whether a controller is active, found by a request that only an active controller answers.
 *
 * @param leaderId -1 with ZooKeeper, where brokers may name any of themselves as the controller
 */
public record QuorumProbe(Quorum state, int leaderId, List<Integer> votersDown) {
  /**
   * A voter that has not fetched for this long is considered down. Voters normally fetch twice a
   * second.
   */
  private static final long MAX_FETCH_GAP_MS = 10_000;

  public static QuorumProbe of(BrokerProbe brokers) {
    if (brokers.serves(ApiKey.DESCRIBE_QUORUM, 0)) {
      return ofKraft(brokers);
    }
    return brokers.serves(ApiKey.LIST_PARTITION_REASSIGNMENTS, 0)
        ? ofZooKeeper(brokers)
        : without(Quorum.UNKNOWN);
  }

  private static QuorumProbe without(Quorum state) {
    return new QuorumProbe(state, NO_CONTROLLER, List.of());
  }

  /** Builds the DescribeQuorum request for the metadata log. */
  public static DescribeQuorumRequest request() {
    DescribeQuorumRequest.TopicData log =
        new DescribeQuorumRequest.TopicData()
            .topicName("__cluster_metadata")
            .partitions(List.of(new DescribeQuorumRequest.PartitionData().partitionIndex(0)));
    return new DescribeQuorumRequest().topics(List.of(log));
  }

  private static QuorumProbe ofKraft(BrokerProbe brokers) {
    List<DescribeQuorumResponse> responses =
        brokers.askSome(request(), DescribeQuorumResponse.class);
    return responses.stream()
        .flatMap(response -> response.topics().stream())
        .flatMap(topic -> topic.partitions().stream())
        .filter(partition -> partition.errorCode() == ErrorCode.NONE.code())
        .findFirst()
        .map(it -> new QuorumProbe(Quorum.AVAILABLE, it.leaderId(), votersDown(it)))
        .orElseGet(
            () -> failed(responses.stream().map(DescribeQuorumResponse::errorCode).toList()));
  }

  /**
   * Timestamps use the leader's clock, and the leader reports the current time as its own last
   * fetch. In version 0 of the response, all timestamps are -1.
   */
  private static List<Integer> votersDown(PartitionData quorum) {
    long nowMs =
        quorum.currentVoters().stream().mapToLong(ReplicaState::lastFetchTimestamp).max().orElse(0);
    return quorum.currentVoters().stream()
        .filter(voter -> voter.replicaId() != quorum.leaderId())
        .filter(voter -> nowMs - voter.lastFetchTimestamp() > MAX_FETCH_GAP_MS)
        .map(ReplicaState::replicaId)
        .sorted()
        .toList();
  }

  private static QuorumProbe ofZooKeeper(BrokerProbe brokers) {
    List<Short> errors =
        brokers
            .askSome(
                new ListPartitionReassignmentsRequest().topics(List.of()),
                ListPartitionReassignmentsResponse.class)
            .stream()
            .map(ListPartitionReassignmentsResponse::errorCode)
            .toList();
    return errors.contains(ErrorCode.NONE.code()) ? without(Quorum.AVAILABLE) : failed(errors);
  }

  private static QuorumProbe failed(List<Short> errors) {
    boolean isDenied = errors.contains(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code());
    return without(isDenied ? Quorum.UNKNOWN : Quorum.LOST);
  }
}
