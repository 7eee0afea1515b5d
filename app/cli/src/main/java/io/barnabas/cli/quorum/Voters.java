package io.barnabas.cli.quorum;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Tells who has a vote: controllers, or the ZooKeeper servers on the nodes.
 *
 * @param leader a node's id, -1 for none
 * @param nowMs by the leader's clock
 * @param caughtUpMs when each voter last had all that the leader has, by the same clock
 * @param directories of voters that can lose their vote (KIP-853)
 */
public record Voters(
    int leader, long nowMs, Map<Integer, Long> caughtUpMs, Map<Integer, Uuid> directories) {
  /** A voter that works asks its leader twice a second. */
  private static final long LATELY_MS = 3_000;

  /** None where the cluster has no controllers that vote. */
  public static Voters ofControllers(Cluster cluster) {
    if (!hasQuorum(cluster)) {
      return new Voters(-1, 0, Map.of(), Map.of());
    }
    DescribeQuorumResponse answer =
        cluster.askAny(DescribeAction.question(), DescribeQuorumResponse.class);
    ServerErrorException.check(answer.errorCode(), answer.errorMessage());
    DescribeQuorumResponse.PartitionData quorum =
        answer.topics().getFirst().partitions().getFirst();
    ServerErrorException.check(quorum.errorCode(), quorum.errorMessage());
    Map<Integer, Long> caughtUpMs = new TreeMap<>();
    Map<Integer, Uuid> directories = new TreeMap<>();
    for (DescribeQuorumResponse.ReplicaState voter : quorum.currentVoters()) {
      caughtUpMs.put(voter.replicaId(), voter.lastCaughtUpTimestamp());
      if (!voter.replicaDirectoryId().equals(Uuid.ZERO)) {
        directories.put(voter.replicaId(), voter.replicaDirectoryId());
      }
    }
    return new Voters(
        quorum.leaderId(), caughtUpMs.getOrDefault(quorum.leaderId(), 0L), caughtUpMs, directories);
  }

  private static boolean hasQuorum(Cluster cluster) {
    cluster.refresh();
    int broker =
        cluster.view().nodes().keySet().stream()
            .findFirst()
            .orElseThrow(
                () ->
                    ServerErrorException.of(
                        ErrorCode.LEADER_NOT_AVAILABLE.code(), "no broker is in service"));
    var set = ConfigAdmin.values(new ConfigAdmin(cluster).describe(ConfigResource.broker(broker)));
    set.values().removeIf(String::isEmpty);
    // process.roles has a default, which a broker with ZooKeeper reports too.
    return set.containsKey("process.roles") && !set.containsKey("zookeeper.connect");
  }

  public Set<Integer> all() {
    return caughtUpMs.keySet();
  }

  /** Those that were heard of lately, and not before a time. */
  public Set<Integer> inTouchSince(long sinceMs) {
    return all().stream()
        .filter(id -> caughtUpMs.getOrDefault(id, -1L) >= Math.max(sinceMs, nowMs - LATELY_MS))
        .collect(Collectors.toSet());
  }
}
