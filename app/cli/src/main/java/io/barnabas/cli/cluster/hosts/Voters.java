package io.barnabas.cli.cluster.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.cli.quorum.DescribeAction;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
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
record Voters(
    int leader, long nowMs, Map<Integer, Long> caughtUpMs, Map<Integer, Uuid> directories) {
  /** A voter that works asks its leader twice a second. */
  private static final long LATELY_MS = 3_000;

  private static final int ANSWER_MS = 5_000;

  /** None where the cluster has no controllers that vote. */
  static Voters ofControllers(Cluster cluster) {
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

  /** A ZooKeeper server tells its mode only while it is in step with a leader. */
  static Voters ofZooKeepers(List<Installation> members) {
    long nowMs = System.currentTimeMillis();
    int leader = -1;
    Map<Integer, Long> caughtUpMs = new TreeMap<>();
    for (Installation member : members) {
      String state =
          stateOf(Ensemble.addressIn(member.setting("zookeeper.connect"), member.host()));
      caughtUpMs.put(member.id(), state.contains("Mode: ") ? nowMs : -1);
      leader = state.contains("Mode: leader") ? member.id() : leader;
    }
    return new Voters(leader, nowMs, caughtUpMs, Map.of());
  }

  private static String stateOf(BrokerAddress server) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(server.host(), server.port()), ANSWER_MS);
      socket.setSoTimeout(ANSWER_MS);
      socket.getOutputStream().write("srvr".getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    } catch (IOException down) {
      return "";
    }
  }

  Set<Integer> all() {
    return caughtUpMs.keySet();
  }

  /** Those that were heard of lately, and not before a time. */
  Set<Integer> inTouchSince(long sinceMs) {
    return all().stream()
        .filter(id -> caughtUpMs.getOrDefault(id, -1L) >= Math.max(sinceMs, nowMs - LATELY_MS))
        .collect(Collectors.toSet());
  }
}
