package io.barnabas.console.operations;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.network.BrokerConnection;
import io.barnabas.console.cluster.QuorumProbe;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import io.barnabas.protocol.message.DescribeQuorumResponse.PartitionData;
import io.barnabas.protocol.message.DescribeQuorumResponse.ReplicaState;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The metadata quorum, as its leader describes it.
 *
 * @param problem why there is no description, or empty
 */
record QuorumPage(
    boolean isKraft,
    String problem,
    int leaderId,
    int leaderEpoch,
    long highWatermark,
    List<Replica> replicas) {
  /**
   * If the quorum has no leader, the broker would wait for one much longer than a page should take.
   */
  private static final int TIMEOUT_MS = 5_000;

  /**
   * A voter or an observer. Values that the leader does not know are -1.
   *
   * @param role Leader, Follower or Observer
   * @param lag offsets behind the leader
   */
  record Replica(
      int id,
      String role,
      long logEndOffset,
      long lag,
      long lastFetchAgoMs,
      long lastCaughtUpAgoMs) {}

  static QuorumPage of(Cluster cluster) {
    try {
      BrokerConnection broker = cluster.connection(cluster.anyConnection().address(), TIMEOUT_MS);
      return broker.serves(ApiKey.DESCRIBE_QUORUM)
          ? of(describe(broker))
          : new QuorumPage(false, "", -1, -1, -1, List.of());
    } catch (ClientException e) {
      return new QuorumPage(true, String.valueOf(e.getMessage()), -1, -1, -1, List.of());
    }
  }

  private static PartitionData describe(BrokerConnection broker) {
    DescribeQuorumResponse response =
        broker.ask(QuorumProbe.request(), DescribeQuorumResponse.class);
    ServerErrorException.check(response.errorCode(), null);
    PartitionData quorum = response.topics().getFirst().partitions().getFirst();
    ServerErrorException.check(quorum.errorCode(), null);
    return quorum;
  }

  private static QuorumPage of(PartitionData quorum) {
    ReplicaState leader =
        quorum.currentVoters().stream()
            .filter(it -> it.replicaId() == quorum.leaderId())
            .findFirst()
            .orElseGet(ReplicaState::new);
    Comparator<ReplicaState> byId = Comparator.comparingInt(ReplicaState::replicaId);
    return new QuorumPage(
        true,
        "",
        quorum.leaderId(),
        quorum.leaderEpoch(),
        quorum.highWatermark(),
        Stream.concat(
                quorum.currentVoters().stream()
                    .sorted(byId)
                    .map(
                        it ->
                            replicaOf(
                                it,
                                it.replicaId() == quorum.leaderId() ? "Leader" : "Follower",
                                leader)),
                quorum.observers().stream()
                    .sorted(byId)
                    .map(it -> replicaOf(it, "Observer", leader)))
            .toList());
  }

  /**
   * Timestamps use the leader's clock, and the leader reports the current time as its own last
   * fetch.
   */
  private static Replica replicaOf(ReplicaState replica, String role, ReplicaState leader) {
    return new Replica(
        replica.replicaId(),
        role,
        replica.logEndOffset(),
        behind(replica.logEndOffset(), leader.logEndOffset()),
        behind(replica.lastFetchTimestamp(), leader.lastFetchTimestamp()),
        behind(replica.lastCaughtUpTimestamp(), leader.lastFetchTimestamp()));
  }

  private static long behind(long own, long leaders) {
    return own < 0 || leaders < 0 ? -1 : Math.max(0, leaders - own);
  }
}
