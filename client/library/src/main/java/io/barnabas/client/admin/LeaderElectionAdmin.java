package io.barnabas.client.admin;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.metadata.ByTopic;
import io.barnabas.protocol.message.ElectLeadersRequest;
import io.barnabas.protocol.message.ElectLeadersRequest.TopicPartitions;
import io.barnabas.protocol.message.ElectLeadersResponse;
import io.barnabas.protocol.message.ElectLeadersResponse.PartitionResult;
import io.barnabas.protocol.message.ElectLeadersResponse.ReplicaElectionResult;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Has leaders elected on request (KIP-460).
 *
 * <pre>{@code
 * new LeaderElectionAdmin(cluster).elect(LeaderElectionAdmin.Kind.PREFERRED, Set.of(partition));
 * }</pre>
 */
public final class LeaderElectionAdmin {
  private final Cluster cluster;

  public LeaderElectionAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Says who may be elected. */
  public enum Kind {
    /** The first of the replicas, if it is in sync. */
    PREFERRED(0),
    /** Any replica where there is no leader, though records may be lost. */
    UNCLEAN(1);

    private final byte id;

    Kind(int id) {
      this.id = (byte) id;
    }
  }

  /**
   * Elects; returns for each partition why it has no new leader, if it has none. Of all partitions
   * only those are told of for which there was something to do.
   *
   * @param partitions null for all
   */
  public SortedMap<TopicPartition, Optional<ServerErrorException>> elect(
      Kind kind, @Nullable Collection<TopicPartition> partitions) {
    ElectLeadersResponse response =
        cluster.askController(
            new ElectLeadersRequest()
                .electionType(kind.id)
                .topicPartitions(partitions == null ? null : byTopic(partitions))
                .timeoutMs(cluster.config().requestTimeoutMs()),
            ElectLeadersResponse.class);
    ServerErrorException.check(
        response.errorCode(),
        ServerErrorException.explain(response.errorCode(), "ALTER", "the cluster"));
    SortedMap<TopicPartition, Optional<ServerErrorException>> results = new TreeMap<>();
    for (ReplicaElectionResult topic : response.replicaElectionResults()) {
      for (PartitionResult result : topic.partitionResult()) {
        results.put(
            new TopicPartition(topic.topic(), result.partitionId()),
            result.errorCode() == 0
                ? Optional.empty()
                : Optional.of(ServerErrorException.of(result.errorCode(), result.errorMessage())));
      }
    }
    return results;
  }

  private static List<TopicPartitions> byTopic(Collection<TopicPartition> partitions) {
    return ByTopic.indexes(
        new TreeSet<>(partitions),
        (name, all) -> new TopicPartitions().topic(name).partitions(all));
  }
}
