package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.group.Group;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.TopicCatalog.Topic;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.barnabas.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.barnabas.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.barnabas.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tells groups their offsets. */
record OffsetFetches(
    CommittedOffsets offsets,
    PendingOffsets pending,
    KnownGroups groups,
    Supplier<TopicCatalog> topics) {
  private static final short FIRST_VERSION_WITH_TOPIC_IDS = 10;
  private static final long NO_OFFSET = -1;
  private static final int NO_EPOCH = -1;

  /**
   * The offsets of the topics that are asked for, or of all when none is named. A group that is not
   * there has none, which is no error.
   *
   * @throws RefusedException when the group refuses the asker
   */
  OffsetFetchResponseGroup fetch(
      OffsetFetchRequestGroup asked, boolean requireStable, short apiVersion) {
    Group group = groups.find(asked.groupId());
    if (group != null) {
      group.validateOffsetFetch(asked.memberId(), asked.memberEpoch());
    }
    GroupOffsets found = offsets.find(asked.groupId());
    boolean byTopicId = apiVersion >= FIRST_VERSION_WITH_TOPIC_IDS;
    List<OffsetFetchRequestTopics> wanted = asked.topics();
    List<OffsetFetchResponseTopics> answers =
        wanted == null ? all(found, byTopicId) : these(found, wanted, byTopicId);
    if (wanted != null) {
      answers.forEach(it -> noteMirrors(asked.groupId(), it));
    }
    if (requireStable && !pending.isEmpty()) {
      if (wanted == null) {
        addFirstCommits(asked.groupId(), answers, byTopicId);
      }
      answers.forEach(topic -> hideUnstable(asked.groupId(), topic));
    }
    return new OffsetFetchResponseGroup().groupId(asked.groupId()).topics(answers);
  }

  private void noteMirrors(String groupId, OffsetFetchResponseTopics answer) {
    Topic topic = topics.get().find(answer.name());
    TopicCatalog.Mirror mirror = topic == null ? null : topic.mirror();
    if (mirror != null && mirror.isFollowing()) {
      for (OffsetFetchResponsePartitions it : answer.partitions()) {
        var place = new OffsetPlace(groupId, answer.name(), it.partitionIndex());
        offsets.onFetchInMirror(place, it.committedOffset() >= 0);
      }
    }
  }

  private List<OffsetFetchResponseTopics> these(
      @Nullable GroupOffsets found, List<OffsetFetchRequestTopics> wanted, boolean byTopicId) {
    List<OffsetFetchResponseTopics> answers = new ArrayList<>(wanted.size());
    for (OffsetFetchRequestTopics asked : wanted) {
      answers.add(byTopicId ? byId(found, asked) : byName(found, asked, asked.name()));
    }
    return answers;
  }

  private OffsetFetchResponseTopics byId(
      @Nullable GroupOffsets found, OffsetFetchRequestTopics asked) {
    Topic topic = topics.get().find(asked.topicId());
    if (topic != null) {
      return byName(found, asked, topic.name());
    }
    List<OffsetFetchResponsePartitions> answers = new ArrayList<>(asked.partitionIndexes().size());
    for (int partition : asked.partitionIndexes()) {
      answers.add(none(partition).errorCode(ErrorCode.UNKNOWN_TOPIC_ID.code()));
    }
    return new OffsetFetchResponseTopics().topicId(asked.topicId()).partitions(answers);
  }

  private OffsetFetchResponseTopics byName(
      @Nullable GroupOffsets found, OffsetFetchRequestTopics asked, String name) {
    PartitionOffsets partitions = found == null ? null : found.find(name);
    Uuid id = idOf(name);
    List<OffsetFetchResponsePartitions> answers = new ArrayList<>(asked.partitionIndexes().size());
    for (int partition : asked.partitionIndexes()) {
      CommittedOffset offset = partitions == null ? null : partitions.find(partition);
      answers.add(
          offset == null || !offset.mayBeOf(id) ? none(partition) : answer(partition, offset));
    }
    return new OffsetFetchResponseTopics().name(name).topicId(asked.topicId()).partitions(answers);
  }

  /** A coordinator that was loading when a topic was deleted still has that one's offsets. */
  private Uuid idOf(String name) {
    Topic topic = topics.get().find(name);
    return topic == null ? Uuid.ZERO : topic.id();
  }

  private List<OffsetFetchResponseTopics> all(@Nullable GroupOffsets found, boolean byTopicId) {
    List<OffsetFetchResponseTopics> answers = new ArrayList<>();
    if (found != null) {
      for (GroupOffsets.OfTopic topic : found.topics()) {
        Uuid id = idOf(topic.topic());
        // A topic that is gone has no id to be told by.
        if (!byTopicId || !id.equals(Uuid.ZERO)) {
          answers.add(all(topic, id).topicId(byTopicId ? id : Uuid.ZERO));
        }
      }
    }
    return answers;
  }

  private static OffsetFetchResponseTopics all(GroupOffsets.OfTopic topic, Uuid id) {
    PartitionOffsets partitions = topic.partitions();
    List<OffsetFetchResponsePartitions> answers = new ArrayList<>(partitions.size());
    for (int place = 0; place < partitions.size(); place++) {
      CommittedOffset offset = partitions.offsetAt(place);
      if (offset.mayBeOf(id)) {
        answers.add(answer(partitions.partitionAt(place), offset));
      }
    }
    return new OffsetFetchResponseTopics().name(topic.topic()).partitions(answers);
  }

  /** Left out, a partition whose first offset waits for its marker would seem to have none. */
  private void addFirstCommits(
      String groupId, List<OffsetFetchResponseTopics> answers, boolean byTopicId) {
    Map<String, SortedSet<Integer>> byTopic = new TreeMap<>();
    for (OffsetPlace place : pending.ofGroup(groupId)) {
      byTopic.computeIfAbsent(place.topic(), _ -> new TreeSet<>()).add(place.partition());
    }
    byTopic.forEach(
        (name, partitions) -> {
          Topic known = byTopicId ? topics.get().find(name) : null;
          if (!byTopicId || known != null) {
            var listed =
                entryOf(name, known == null ? Uuid.ZERO : known.id(), answers).partitions();
            listed.forEach(answer -> partitions.remove(answer.partitionIndex()));
            partitions.forEach(partition -> listed.add(none(partition)));
          }
        });
  }

  private static OffsetFetchResponseTopics entryOf(
      String topic, Uuid id, List<OffsetFetchResponseTopics> answers) {
    for (OffsetFetchResponseTopics answer : answers) {
      if (answer.name().equals(topic)) {
        return answer;
      }
    }
    answers.add(
        new OffsetFetchResponseTopics().name(topic).topicId(id).partitions(new ArrayList<>()));
    return answers.getLast();
  }

  private void hideUnstable(String groupId, OffsetFetchResponseTopics topic) {
    topic.partitions(
        topic.partitions().stream()
            .map(answer -> isUnstable(groupId, topic, answer) ? unstable(answer) : answer)
            .toList());
  }

  private boolean isUnstable(
      String groupId, OffsetFetchResponseTopics topic, OffsetFetchResponsePartitions answer) {
    return pending.contains(new OffsetPlace(groupId, topic.name(), answer.partitionIndex()));
  }

  private static OffsetFetchResponsePartitions unstable(OffsetFetchResponsePartitions answer) {
    return none(answer.partitionIndex()).errorCode(ErrorCode.UNSTABLE_OFFSET_COMMIT.code());
  }

  private static OffsetFetchResponsePartitions answer(int partition, CommittedOffset offset) {
    return new OffsetFetchResponsePartitions()
        .partitionIndex(partition)
        .committedOffset(offset.offset())
        .committedLeaderEpoch(offset.leaderEpoch())
        .metadata(offset.metadata());
  }

  private static OffsetFetchResponsePartitions none(int partition) {
    return new OffsetFetchResponsePartitions()
        .partitionIndex(partition)
        .committedOffset(NO_OFFSET)
        .committedLeaderEpoch(NO_EPOCH)
        .metadata("");
  }
}
