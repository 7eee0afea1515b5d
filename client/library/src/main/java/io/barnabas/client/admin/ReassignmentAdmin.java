package io.barnabas.client.admin;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.metadata.ByTopic;
import io.barnabas.client.metadata.Node;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.AlterPartitionReassignmentsResponse;
import io.barnabas.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.barnabas.protocol.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import io.barnabas.protocol.message.ListPartitionReassignmentsRequest;
import io.barnabas.protocol.message.ListPartitionReassignmentsResponse;
import io.barnabas.protocol.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.barnabas.protocol.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Moves partitions to other brokers (KIP-455).
 *
 * <pre>{@code
 * var refused = new ReassignmentAdmin(cluster).begin(Map.of(partition, List.of(2, 3, 4)));
 * }</pre>
 */
public final class ReassignmentAdmin {
  private static final int BRIEFLY_MS = 2_000;

  private final Cluster cluster;

  public ReassignmentAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  /** The partitions that are on their way. */
  public SortedMap<TopicPartition, PartitionMove> ongoing() {
    var request = listing(cluster.config().requestTimeoutMs());
    return movesOf(cluster.askController(request, ListPartitionReassignmentsResponse.class));
  }

  /** As {@link #ongoing}, but none where the cluster does not tell this client at once. */
  public SortedMap<TopicPartition, PartitionMove> ongoingIfTold() {
    Node controller = cluster.view().nodes().get(cluster.view().controllerId());
    try {
      return controller == null
          ? new TreeMap<>()
          : movesOf(
              cluster
                  .connection(controller.address(), BRIEFLY_MS)
                  .ask(listing(BRIEFLY_MS), ListPartitionReassignmentsResponse.class));
    } catch (ClientException e) {
      return new TreeMap<>();
    }
  }

  private static ListPartitionReassignmentsRequest listing(int timeoutMs) {
    return new ListPartitionReassignmentsRequest().topics(null).timeoutMs(timeoutMs);
  }

  private static SortedMap<TopicPartition, PartitionMove> movesOf(
      ListPartitionReassignmentsResponse response) {
    ServerErrorException.check(response.errorCode(), response.errorMessage());
    SortedMap<TopicPartition, PartitionMove> moves = new TreeMap<>();
    for (OngoingTopicReassignment topic : response.topics()) {
      for (OngoingPartitionReassignment one : topic.partitions()) {
        moves.put(
            new TopicPartition(topic.name(), one.partitionIndex()),
            new PartitionMove(one.replicas(), one.addingReplicas(), one.removingReplicas()));
      }
    }
    return moves;
  }

  /**
   * Begins to move partitions; returns why some of them don't.
   *
   * @param replicas the brokers of each partition, the preferred leader first
   */
  public SortedMap<TopicPartition, ClientException> begin(
      Map<TopicPartition, List<Integer>> replicas) {
    return alter(replicas, true);
  }

  /** As {@link #begin}, but the cluster refuses a move that changes the number of replicas. */
  public SortedMap<TopicPartition, ClientException> beginKeepingReplicationFactor(
      Map<TopicPartition, List<Integer>> replicas) {
    return alter(replicas, false);
  }

  /** Has partitions go back to where they were; returns why some of them don't. */
  public SortedMap<TopicPartition, ClientException> cancel(Collection<TopicPartition> partitions) {
    Map<TopicPartition, @Nullable List<Integer>> wishes = new HashMap<>();
    partitions.forEach(partition -> wishes.put(partition, null));
    return alter(wishes, true);
  }

  private SortedMap<TopicPartition, ClientException> alter(
      Map<TopicPartition, ? extends @Nullable List<Integer>> wishes, boolean mayResize) {
    List<ReassignableTopic> topics =
        ByTopic.values(
            new TreeMap<>(wishes),
            (it, replicas) ->
                new ReassignablePartition().partitionIndex(it.partition()).replicas(replicas),
            (name, all) -> new ReassignableTopic().name(name).partitions(all));
    AlterPartitionReassignmentsResponse response =
        cluster.askController(
            new AlterPartitionReassignmentsRequest()
                .topics(topics)
                .allowReplicationFactorChange(mayResize)
                .timeoutMs(cluster.config().requestTimeoutMs()),
            AlterPartitionReassignmentsResponse.class);
    ServerErrorException.check(response.errorCode(), response.errorMessage());
    return failures(response);
  }

  private static SortedMap<TopicPartition, ClientException> failures(
      AlterPartitionReassignmentsResponse response) {
    SortedMap<TopicPartition, ClientException> failures = new TreeMap<>();
    for (ReassignableTopicResponse topic : response.responses()) {
      for (ReassignablePartitionResponse one : topic.partitions()) {
        if (one.errorCode() != 0) {
          failures.put(
              new TopicPartition(topic.name(), one.partitionIndex()),
              ServerErrorException.of(one.errorCode(), one.errorMessage()));
        }
      }
    }
    return failures;
  }
}
