package io.barnabas.coordinator.group.consumer;

import io.barnabas.coordinator.group.Group;
import io.barnabas.coordinator.group.GroupType;
import io.barnabas.coordinator.group.Groups;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.RecordOrigin;
import io.barnabas.coordinator.runtime.UndoLog;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.coordinator.ConsumerGroupCurrentMemberAssignmentKey;
import io.barnabas.protocol.coordinator.ConsumerGroupCurrentMemberAssignmentValue;
import io.barnabas.protocol.coordinator.ConsumerGroupMemberMetadataKey;
import io.barnabas.protocol.coordinator.ConsumerGroupMemberMetadataValue;
import io.barnabas.protocol.coordinator.ConsumerGroupMetadataKey;
import io.barnabas.protocol.coordinator.ConsumerGroupMetadataValue;
import io.barnabas.protocol.coordinator.ConsumerGroupPartitionMetadataKey;
import io.barnabas.protocol.coordinator.ConsumerGroupPartitionMetadataValue;
import io.barnabas.protocol.coordinator.ConsumerGroupRegularExpressionKey;
import io.barnabas.protocol.coordinator.ConsumerGroupRegularExpressionValue;
import io.barnabas.protocol.coordinator.ConsumerGroupTargetAssignmentMemberKey;
import io.barnabas.protocol.coordinator.ConsumerGroupTargetAssignmentMemberValue;
import io.barnabas.protocol.coordinator.ConsumerGroupTargetAssignmentMetadataKey;
import io.barnabas.protocol.coordinator.ConsumerGroupTargetAssignmentMetadataValue;
import java.util.Collections;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes over the records of consumer groups. A log that is being compacted may have lost any record
 * that a later one replaces, so none needs another before it, and a tombstone of what is not there
 * is nothing.
 */
public final class ConsumerReplay {
  private final Groups groups;
  private final Supplier<TopicCatalog> catalog;
  private final UndoLog undoLog;

  public ConsumerReplay(Groups groups, Supplier<TopicCatalog> catalog, UndoLog undoLog) {
    this.groups = groups;
    this.catalog = catalog;
    this.undoLog = undoLog;
  }

  /** Takes a record over; false when it is not about a consumer group. */
  public boolean replay(CoordinatorRecord record, RecordOrigin origin) {
    String groupId = groupIdOf(record.key());
    if (groupId == null) {
      return false;
    }
    Message value = record.value();
    if (value != null) {
      put(created(groupId), record.key(), value, origin);
    } else if (groups.find(groupId) instanceof ConsumerGroup group) {
      remove(group, record.key());
    }
    return true;
  }

  private static @Nullable String groupIdOf(Message key) {
    return switch (key) {
      case ConsumerGroupMetadataKey it -> it.groupId();
      case ConsumerGroupPartitionMetadataKey it -> it.groupId();
      case ConsumerGroupMemberMetadataKey it -> it.groupId();
      case ConsumerGroupTargetAssignmentMetadataKey it -> it.groupId();
      case ConsumerGroupTargetAssignmentMemberKey it -> it.groupId();
      case ConsumerGroupCurrentMemberAssignmentKey it -> it.groupId();
      case ConsumerGroupRegularExpressionKey it -> it.groupId();
      default -> null;
    };
  }

  private static void put(ConsumerGroup group, Message key, Message value, RecordOrigin origin) {
    switch (value) {
      case ConsumerGroupMetadataValue it ->
          group.setEpoch(new GroupEpoch(it.epoch(), it.metadataHash(), origin.timestampMs()));
      case ConsumerGroupPartitionMetadataValue _ -> group.setHasPartitionMetadata(true);
      case ConsumerGroupMemberMetadataValue it ->
          group.put(
              member(group, ((ConsumerGroupMemberMetadataKey) key).memberId())
                  .with(RecordValues.metadata(it)));
      case ConsumerGroupTargetAssignmentMetadataValue it ->
          group.setTargetEpoch(new TargetEpoch(it.assignmentEpoch(), it.assignmentTimestamp()));
      case ConsumerGroupTargetAssignmentMemberValue it ->
          group.setTarget(
              ((ConsumerGroupTargetAssignmentMemberKey) key).memberId(),
              Assignment.from(it.topicPartitions(), t -> t.topicId(), t -> t.partitions()));
      case ConsumerGroupCurrentMemberAssignmentValue it ->
          group.put(
              member(group, ((ConsumerGroupCurrentMemberAssignmentKey) key).memberId())
                  .with(RecordValues.current(it)));
      case ConsumerGroupRegularExpressionValue it ->
          group
              .subscriptions()
              .resolve(((ConsumerGroupRegularExpressionKey) key).regularExpression(), pattern(it));
      default -> throw new IllegalArgumentException("no record of a consumer group: " + key);
    }
  }

  private void remove(ConsumerGroup group, Message key) {
    switch (key) {
      case ConsumerGroupMetadataKey _ -> groups.remove(group.groupId());
      case ConsumerGroupPartitionMetadataKey _ -> group.setHasPartitionMetadata(false);
      case ConsumerGroupMemberMetadataKey it -> group.remove(it.memberId());
      case ConsumerGroupTargetAssignmentMetadataKey _ ->
          group.setTargetEpoch(new TargetEpoch(-1, 0));
      case ConsumerGroupTargetAssignmentMemberKey it -> group.removeTarget(it.memberId());
      case ConsumerGroupCurrentMemberAssignmentKey it when group.member(it.memberId()) != null ->
          group.put(member(group, it.memberId()).with(CurrentAssignment.GONE));
      case ConsumerGroupRegularExpressionKey it ->
          group.subscriptions().forget(it.regularExpression());
      default -> {}
    }
  }

  private static ConsumerMember member(ConsumerGroup group, String memberId) {
    ConsumerMember member = group.member(memberId);
    return member == null ? MemberAdmission.joining(memberId) : member;
  }

  private static ResolvedPattern pattern(ConsumerGroupRegularExpressionValue value) {
    return new ResolvedPattern(
        Collections.unmodifiableSortedSet(new TreeSet<>(value.topics())),
        value.version(),
        value.timestamp());
  }

  /** The group, made on its first record; an empty one of another kind gives way. */
  private ConsumerGroup created(String groupId) {
    Group found = groups.find(groupId);
    if (found instanceof ConsumerGroup group) {
      return group;
    }
    // Releases without share and streams groups used their ids without writing tombstones.
    if (found != null && found.type() == GroupType.CLASSIC && !found.isEmpty()) {
      throw new IllegalStateException(
          "group " + groupId + " is " + found.type() + " and has members");
    }
    ConsumerGroup group = new ConsumerGroup(groupId, catalog, undoLog);
    groups.put(group);
    return group;
  }
}
