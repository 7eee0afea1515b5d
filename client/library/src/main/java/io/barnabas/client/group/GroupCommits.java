package io.barnabas.client.group;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Coordinator;
import io.barnabas.client.metadata.ByTopic;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopic;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartition;
import io.barnabas.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopic;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * Reads and writes the offsets that a group has committed; one attempt each. One shard.
 *
 * <p>Internal: applications have no use for it.
 */
public final class GroupCommits {
  /** From version 8 on several groups are asked for at once. */
  private static final short FETCH_CEILING = 7;

  /** From version 10 on topics go by id. */
  private static final short COMMIT_CEILING = 9;

  private final String groupId;
  private final Coordinator coordinator;
  private final int timeoutMs;

  public GroupCommits(String groupId, Coordinator coordinator, int timeoutMs) {
    this.groupId = groupId;
    this.coordinator = coordinator;
    this.timeoutMs = timeoutMs;
  }

  /** The offsets of those partitions that have one. Fails while a transaction may change them. */
  public CompletionStage<Map<TopicPartition, CommittedOffset>> fetch(
      Collection<TopicPartition> partitions) {
    if (partitions.isEmpty()) {
      return CompletableFuture.completedStage(Map.of());
    }
    var topics =
        ByTopic.indexes(
            partitions,
            (name, all) -> new OffsetFetchRequestTopic().name(name).partitionIndexes(all));
    return fetch(new OffsetFetchRequest().groupId(groupId).requireStable(true).topics(topics));
  }

  /** All offsets of the group, without those of open transactions. */
  CompletionStage<Map<TopicPartition, CommittedOffset>> fetchAll() {
    return fetch(new OffsetFetchRequest().groupId(groupId).topics(null));
  }

  private CompletionStage<Map<TopicPartition, CommittedOffset>> fetch(OffsetFetchRequest request) {
    return coordinator
        .ask(request, FETCH_CEILING, OffsetFetchResponse.class, timeoutMs, GroupCommits::errorOf)
        .thenApply(GroupCommits::offsetsOf);
  }

  private static int errorOf(OffsetFetchResponse response) {
    return response.errorCode() != ErrorCode.NONE.code()
        ? response.errorCode()
        : firstError(
            response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .mapToInt(OffsetFetchResponsePartition::errorCode));
  }

  private static int firstError(IntStream codes) {
    return codes.filter(code -> code != ErrorCode.NONE.code()).findFirst().orElse(0);
  }

  private static Map<TopicPartition, CommittedOffset> offsetsOf(OffsetFetchResponse response) {
    Map<TopicPartition, CommittedOffset> offsets = new TreeMap<>();
    for (OffsetFetchResponseTopic topic : response.topics()) {
      for (OffsetFetchResponsePartition answer : topic.partitions()) {
        if (answer.committedOffset() >= 0) {
          offsets.put(
              new TopicPartition(topic.name(), answer.partitionIndex()),
              new CommittedOffset(
                  answer.committedOffset(),
                  answer.committedLeaderEpoch(),
                  Objects.requireNonNullElse(answer.metadata(), "")));
        }
      }
    }
    return offsets;
  }

  /** Commits offsets; fails if any of them is refused. */
  public CompletionStage<Void> commit(
      Committer committer, Map<TopicPartition, CommittedOffset> offsets) {
    if (offsets.isEmpty()) {
      return CompletableFuture.completedStage(null);
    }
    List<OffsetCommitRequestTopic> topics =
        ByTopic.values(
            offsets,
            (partition, offset) ->
                new OffsetCommitRequestPartition()
                    .partitionIndex(partition.partition())
                    .committedOffset(offset.offset())
                    .committedLeaderEpoch(offset.leaderEpoch())
                    .committedMetadata(offset.metadata()),
            (name, all) -> new OffsetCommitRequestTopic().name(name).partitions(all));
    OffsetCommitRequest request =
        new OffsetCommitRequest()
            .groupId(groupId)
            .memberId(committer.memberId())
            .generationIdOrMemberEpoch(committer.generationOrEpoch())
            .groupInstanceId(committer.instanceId())
            .topics(topics);
    return coordinator
        .ask(
            request,
            COMMIT_CEILING,
            OffsetCommitResponse.class,
            timeoutMs,
            response ->
                firstError(
                    response.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .mapToInt(partition -> partition.errorCode())))
        .thenApply(ignored -> null);
  }
}
