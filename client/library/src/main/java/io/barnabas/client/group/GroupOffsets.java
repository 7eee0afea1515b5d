package io.barnabas.client.group;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Coordinator;
import io.barnabas.client.metadata.ByTopic;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.OffsetDeleteRequest;
import io.barnabas.protocol.message.OffsetDeleteResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The offsets a group has committed; throws {@link ServerErrorException} if they are refused.
 *
 * <pre>{@code
 * Map<TopicPartition, CommittedOffset> offsets = new GroupOffsets(cluster).fetchAll("billing");
 * }</pre>
 */
public final class GroupOffsets {
  private final Cluster cluster;

  public GroupOffsets(Cluster cluster) {
    this.cluster = cluster;
  }

  /** All offsets of a group, those of open transactions left out. */
  public SortedMap<TopicPartition, CommittedOffset> fetchAll(String groupId) {
    return new TreeMap<>(cluster.repeat(commitsOf(groupId)::fetchAll));
  }

  /** The offsets of some partitions; waits for open transactions to end. */
  public SortedMap<TopicPartition, CommittedOffset> fetch(
      String groupId, Collection<TopicPartition> partitions) {
    GroupCommits commits = commitsOf(groupId);
    return new TreeMap<>(cluster.repeat(() -> commits.fetch(partitions)));
  }

  /** Commits offsets, all of them or fails. */
  public void commit(
      String groupId, Committer committer, Map<TopicPartition, CommittedOffset> offsets) {
    GroupCommits commits = commitsOf(groupId);
    cluster.repeat(() -> commits.commit(committer, offsets));
  }

  private GroupCommits commitsOf(String groupId) {
    return new GroupCommits(
        groupId,
        cluster.coordinator(Coordinator.Kind.GROUP, groupId),
        cluster.config().requestTimeoutMs());
  }

  /**
   * Deletes offsets of partitions that no member is subscribed to.
   *
   * @return what became of each
   */
  public SortedMap<TopicPartition, ErrorCode> delete(
      String groupId, Collection<TopicPartition> partitions) {
    OffsetDeleteRequest request =
        new OffsetDeleteRequest()
            .groupId(groupId)
            .topics(ByTopic.indexes(new TreeSet<>(partitions), GroupOffsets::deleteTopic));
    Coordinator coordinator = cluster.coordinator(Coordinator.Kind.GROUP, groupId);
    return cluster.repeat(
        () ->
            coordinator.ask(
                request,
                OffsetDeleteResponse.class,
                (ignored, answer) -> deleted(groupId, answer)));
  }

  private static OffsetDeleteRequest.OffsetDeleteRequestTopic deleteTopic(
      String topic, List<Integer> partitions) {
    return new OffsetDeleteRequest.OffsetDeleteRequestTopic()
        .name(topic)
        .partitions(
            partitions.stream()
                .map(
                    partition ->
                        new OffsetDeleteRequest.OffsetDeleteRequestPartition()
                            .partitionIndex(partition))
                .toList());
  }

  private static SortedMap<TopicPartition, ErrorCode> deleted(
      String groupId, OffsetDeleteResponse response) {
    ServerErrorException.check(
        response.errorCode(),
        "Can't delete offsets of the group %s: %s"
            .formatted(
                groupId,
                ServerErrorException.explain(response.errorCode(), "DELETE", "that group")));
    SortedMap<TopicPartition, ErrorCode> results = new TreeMap<>();
    for (OffsetDeleteResponse.OffsetDeleteResponseTopic topic : response.topics()) {
      for (OffsetDeleteResponse.OffsetDeleteResponsePartition partition : topic.partitions()) {
        results.put(
            new TopicPartition(topic.name(), partition.partitionIndex()),
            ServerErrorException.codeOf(partition.errorCode()));
      }
    }
    return results;
  }
}
