package io.barnabas.coordinator.group.share;

import io.barnabas.coordinator.group.GroupProtocol;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.TopicCatalog.Topic;
import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.group.member.MemberErrors;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.barnabas.protocol.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponsePartition;
import io.barnabas.protocol.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponseTopic;
import io.barnabas.protocol.message.DeleteShareGroupOffsetsResponse.DeleteShareGroupOffsetsResponseTopic;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sets and deletes the start offsets of empty share groups. Confined to the coordinator's shard.
 */
public final class ShareOffsets {
  private final GroupProtocol.Host host;
  private final ShareLookup groups;
  private final ShareStates states;

  ShareOffsets(GroupProtocol.Host host, ShareLookup groups, ShareStates states) {
    this.host = host;
    this.groups = groups;
    this.states = states;
  }

  /**
   * Returns the partitions with initialized share state, or none if the group is not a share group.
   */
  public Assignment initialized(String groupId) {
    return host.groups().find(groupId) instanceof ShareGroup group
        ? group.partitions().initialized()
        : Assignment.EMPTY;
  }

  /**
   * Sets start offsets, and creates the group if there is none.
   *
   * @throws RefusedException NON_EMPTY_GROUP; GROUP_ID_NOT_FOUND for a group of another type
   */
  public Decision<List<AlterShareGroupOffsetsResponseTopic>> alter(
      String groupId, List<AlterShareGroupOffsetsRequestTopic> topics) {
    groups.findOrNew(groupId).requireEmpty();
    return states.inTurn(groupId, () -> alterNow(groupId, topics));
  }

  private Decision<List<AlterShareGroupOffsetsResponseTopic>> alterNow(
      String groupId, List<AlterShareGroupOffsetsRequestTopic> topics) {
    ShareChange change = changeOfEmpty(groups.findOrNew(groupId));
    TopicCatalog catalog = change.catalog();
    Map<SharePartitionKey, Long> starts = new TreeMap<>();
    for (AlterShareGroupOffsetsRequestTopic asked : topics) {
      Topic topic = catalog.find(asked.topicName());
      for (var partition : asked.partitions()) {
        if (topic != null
            && check(topic, partition.partitionIndex(), partition.startOffset()) == null) {
          starts.put(
              new SharePartitionKey(groupId, topic.id(), partition.partitionIndex()),
              partition.startOffset());
        }
      }
    }
    Assignment partitions =
        Assignment.from(
            starts.keySet(), SharePartitionKey::topicId, key -> List.of(key.partition()));
    if (!partitions.isEmpty()) {
      states.prepare(change, partitions);
      change.putTargetEpoch(0);
    }
    return states.after(
        change,
        () ->
            states
                .initialize(starts, change.epoch())
                .thenCompose(
                    errors -> {
                      Assignment done =
                          partitions.filter(
                              (id, it) ->
                                  !errors.containsKey(new SharePartitionKey(groupId, id, it)));
                      return host.context()
                          .ask(() -> states.initialized(groupId, done))
                          .thenApply(
                              _ ->
                                  topics.stream()
                                      .map(
                                          it ->
                                              altered(
                                                  groupId,
                                                  it,
                                                  catalog.find(it.topicName()),
                                                  errors))
                                      .toList());
                    }));
  }

  private static @Nullable RefusedException check(
      @Nullable Topic topic, int partition, long startOffset) {
    if (topic == null || partition < 0 || partition >= topic.partitionCount()) {
      return unknown(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.message());
    }
    return startOffset < -1 ? MemberErrors.invalid("there is no offset " + startOffset) : null;
  }

  private static AlterShareGroupOffsetsResponseTopic altered(
      String groupId,
      AlterShareGroupOffsetsRequestTopic asked,
      @Nullable Topic topic,
      Map<SharePartitionKey, RefusedException> errors) {
    Uuid topicId = topic == null ? Uuid.ZERO : topic.id();
    List<AlterShareGroupOffsetsResponsePartition> results = new ArrayList<>();
    for (var partition : asked.partitions()) {
      int index = partition.partitionIndex();
      RefusedException error = check(topic, index, partition.startOffset());
      if (error == null) {
        error = errors.get(new SharePartitionKey(groupId, topicId, index));
      }
      var result = new AlterShareGroupOffsetsResponsePartition().partitionIndex(index);
      results.add(
          error == null
              ? result
              : result.errorCode(error.error().code()).errorMessage(error.getMessage()));
    }
    return new AlterShareGroupOffsetsResponseTopic()
        .topicName(asked.topicName())
        .topicId(topicId)
        .partitions(results);
  }

  /**
   * Deletes the state of topics.
   *
   * @throws RefusedException GROUP_ID_NOT_FOUND, NON_EMPTY_GROUP
   */
  public Decision<List<DeleteShareGroupOffsetsResponseTopic>> delete(
      String groupId, List<String> topics) {
    groups.require(groupId).requireEmpty();
    return states.inTurn(
        groupId,
        () -> {
          ShareChange change = changeOfEmpty(groups.require(groupId));
          Map<String, Uuid> known = new HashMap<>();
          for (String name : topics) {
            Topic topic = change.catalog().find(name);
            if (topic != null && change.partitions().names().containsKey(topic.id())) {
              known.put(name, topic.id());
            }
          }
          return deleteTopics(change, new TreeSet<>(known.values()))
              .thenAnswer(
                  errors ->
                      topics.stream()
                          .distinct()
                          .map(name -> deleted(name, known.get(name), errors))
                          .toList());
        });
  }

  private static DeleteShareGroupOffsetsResponseTopic deleted(
      String name, @Nullable Uuid topicId, Map<Uuid, RefusedException> errors) {
    var result =
        new DeleteShareGroupOffsetsResponseTopic()
            .topicName(name)
            .topicId(Objects.requireNonNullElse(topicId, Uuid.ZERO));
    RefusedException error =
        topicId == null ? unknown("The group has no offsets for this topic.") : errors.get(topicId);
    return error == null
        ? result
        : result.errorCode(error.error().code()).errorMessage(error.getMessage());
  }

  /**
   * Deletes all share state before a group is deleted. Does nothing for other group types.
   *
   * @throws RefusedException NON_EMPTY_GROUP, or a share coordinator's error
   */
  public Decision<Void> deleteAll(String groupId) {
    if (!(host.groups().find(groupId) instanceof ShareGroup group)) {
      return Decision.unasked(List.of());
    }
    group.requireEmpty();
    return states.inTurn(
        groupId,
        () -> {
          ShareChange change = changeOfEmpty(groups.require(groupId));
          return deleteTopics(change, change.partitions().topicIds())
              .thenAnswer(ShareOffsets::requireNone);
        });
  }

  private static Void requireNone(Map<Uuid, RefusedException> errors) {
    if (!errors.isEmpty()) {
      throw errors.values().iterator().next();
    }
    return null;
  }

  /**
   * Sends no requests for deleted topics, whose state the share coordinators drop by themselves.
   */
  private Decision<Map<Uuid, RefusedException>> deleteTopics(
      ShareChange change, SortedSet<Uuid> topicIds) {
    String groupId = change.group().groupId();
    change.putPartitions(change.partitions().withDeleting(topicIds));
    Assignment partitions =
        Assignment.from(
            topicIds.stream().map(change.catalog()::find).filter(Objects::nonNull).toList(),
            Topic::id,
            topic -> IntStream.range(0, topic.partitionCount()).boxed().toList());
    return states.after(
        change,
        () ->
            states
                .delete(groupId, partitions)
                .thenCompose(
                    errors -> host.context().ask(() -> forget(groupId, topicIds, errors))));
  }

  private Decision<Map<Uuid, RefusedException>> forget(
      String groupId, Set<Uuid> topicIds, Map<SharePartitionKey, RefusedException> errors) {
    Map<Uuid, RefusedException> byTopic = new TreeMap<>();
    errors.forEach((key, error) -> byTopic.putIfAbsent(key.topicId(), error));
    Set<Uuid> done = new HashSet<>(topicIds);
    done.removeAll(byTopic.keySet());
    ShareChange change = new ShareChange(groups.require(groupId), host.catalog().get());
    change.putPartitions(change.partitions().without(done));
    return Decision.of(change.records(), byTopic);
  }

  private ShareChange changeOfEmpty(ShareGroup group) {
    group.requireEmpty();
    return new ShareChange(group, host.catalog().get());
  }

  private static RefusedException unknown(String why) {
    return new RefusedException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, why);
  }
}
