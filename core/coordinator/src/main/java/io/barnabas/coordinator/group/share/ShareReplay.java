package io.barnabas.coordinator.group.share;

import io.barnabas.coordinator.group.Groups;
import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.group.consumer.GroupEpoch;
import io.barnabas.coordinator.group.consumer.TargetEpoch;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.RecordOrigin;
import io.barnabas.coordinator.runtime.UndoLog;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.coordinator.ShareGroupCurrentMemberAssignmentKey;
import io.barnabas.protocol.coordinator.ShareGroupCurrentMemberAssignmentValue;
import io.barnabas.protocol.coordinator.ShareGroupMemberMetadataKey;
import io.barnabas.protocol.coordinator.ShareGroupMemberMetadataValue;
import io.barnabas.protocol.coordinator.ShareGroupMetadataKey;
import io.barnabas.protocol.coordinator.ShareGroupMetadataValue;
import io.barnabas.protocol.coordinator.ShareGroupStatePartitionMetadataKey;
import io.barnabas.protocol.coordinator.ShareGroupStatePartitionMetadataValue;
import io.barnabas.protocol.coordinator.ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo;
import io.barnabas.protocol.coordinator.ShareGroupTargetAssignmentMemberKey;
import io.barnabas.protocol.coordinator.ShareGroupTargetAssignmentMemberValue;
import io.barnabas.protocol.coordinator.ShareGroupTargetAssignmentMetadataKey;
import io.barnabas.protocol.coordinator.ShareGroupTargetAssignmentMetadataValue;
import io.barnabas.protocol.primitive.Uuid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Replays share group records. Compaction may have removed any superseded record, so no record
 * depends on an earlier one, and a tombstone for missing state is ignored.
 */
record ShareReplay(Groups groups, UndoLog undoLog) {
  boolean replay(CoordinatorRecord record, RecordOrigin origin) {
    String groupId = groupIdOf(record.key());
    if (groupId == null) {
      return false;
    }
    Message value = record.value();
    if (value != null) {
      put(created(groupId), record.key(), value, origin);
    } else if (groups.find(groupId) instanceof ShareGroup group) {
      remove(group, record.key());
    }
    return true;
  }

  private static @Nullable String groupIdOf(Message key) {
    return switch (key) {
      case ShareGroupMetadataKey it -> it.groupId();
      case ShareGroupMemberMetadataKey it -> it.groupId();
      case ShareGroupTargetAssignmentMetadataKey it -> it.groupId();
      case ShareGroupTargetAssignmentMemberKey it -> it.groupId();
      case ShareGroupCurrentMemberAssignmentKey it -> it.groupId();
      case ShareGroupStatePartitionMetadataKey it -> it.groupId();
      default -> null;
    };
  }

  private ShareGroup created(String groupId) {
    if (groups.find(groupId) instanceof ShareGroup group) {
      return group;
    }
    ShareGroup group = new ShareGroup(groupId, undoLog);
    groups.put(group);
    return group;
  }

  private static void put(ShareGroup group, Message key, Message value, RecordOrigin origin) {
    switch (value) {
      case ShareGroupMetadataValue it ->
          group.setEpoch(new GroupEpoch(it.epoch(), it.metadataHash(), origin.timestampMs()));
      case ShareGroupMemberMetadataValue it ->
          group.put(
              member(group, ((ShareGroupMemberMetadataKey) key).memberId()).with(metadata(it)));
      case ShareGroupTargetAssignmentMetadataValue it ->
          group.setTargetEpoch(new TargetEpoch(it.assignmentEpoch(), it.assignmentTimestamp()));
      case ShareGroupTargetAssignmentMemberValue it ->
          group.setTarget(
              ((ShareGroupTargetAssignmentMemberKey) key).memberId(),
              Assignment.from(it.topicPartitions(), t -> t.topicId(), t -> t.partitions()));
      case ShareGroupCurrentMemberAssignmentValue it ->
          group.put(
              current(member(group, ((ShareGroupCurrentMemberAssignmentKey) key).memberId()), it));
      case ShareGroupStatePartitionMetadataValue it -> group.setPartitions(partitions(it));
      default -> throw new IllegalArgumentException("no record of a share group: " + key);
    }
  }

  private void remove(ShareGroup group, Message key) {
    switch (key) {
      case ShareGroupMetadataKey _ -> groups.remove(group.groupId());
      case ShareGroupMemberMetadataKey it -> group.remove(it.memberId());
      case ShareGroupTargetAssignmentMetadataKey _ -> group.setTargetEpoch(new TargetEpoch(-1, 0));
      case ShareGroupTargetAssignmentMemberKey it -> group.removeTarget(it.memberId());
      case ShareGroupCurrentMemberAssignmentKey it when group.member(it.memberId()) != null ->
          group.put(member(group, it.memberId()).with(-1, -1, Assignment.EMPTY));
      case ShareGroupStatePartitionMetadataKey _ -> group.setPartitions(StatePartitions.NONE);
      default -> {}
    }
  }

  private static ShareMember member(ShareGroup group, String memberId) {
    return Objects.requireNonNullElseGet(
        group.member(memberId), () -> ShareMember.joining(memberId));
  }

  private static ShareMember.Metadata metadata(ShareGroupMemberMetadataValue value) {
    return new ShareMember.Metadata(
        value.rackId(),
        value.clientId(),
        value.clientHost(),
        new TreeSet<>(value.subscribedTopicNames()));
  }

  private static ShareMember current(
      ShareMember member, ShareGroupCurrentMemberAssignmentValue value) {
    return member.with(
        value.memberEpoch(),
        value.previousMemberEpoch(),
        Assignment.from(value.assignedPartitions(), t -> t.topicId(), t -> t.partitions()));
  }

  private static StatePartitions partitions(ShareGroupStatePartitionMetadataValue value) {
    Map<Uuid, String> names = new HashMap<>();
    SortedSet<Uuid> deleting = new TreeSet<>();
    value.initializingTopics().forEach(topic -> names.put(topic.topicId(), topic.topicName()));
    value.initializedTopics().forEach(topic -> names.put(topic.topicId(), topic.topicName()));
    value.deletingTopics().forEach(topic -> names.put(topic.topicId(), topic.topicName()));
    value.deletingTopics().forEach(topic -> deleting.add(topic.topicId()));
    return new StatePartitions(
        partitions(value.initializingTopics()),
        partitions(value.initializedTopics()),
        deleting,
        names);
  }

  private static Assignment partitions(List<TopicPartitionsInfo> topics) {
    return Assignment.from(topics, TopicPartitionsInfo::topicId, TopicPartitionsInfo::partitions);
  }
}
