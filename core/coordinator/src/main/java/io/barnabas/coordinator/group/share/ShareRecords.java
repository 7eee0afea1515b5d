package io.barnabas.coordinator.group.share;

import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.group.consumer.EpochChange;
import io.barnabas.coordinator.group.consumer.MemberState;
import io.barnabas.coordinator.group.consumer.TargetEpoch;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.coordinator.ShareGroupCurrentMemberAssignmentKey;
import io.barnabas.protocol.coordinator.ShareGroupCurrentMemberAssignmentValue;
import io.barnabas.protocol.coordinator.ShareGroupCurrentMemberAssignmentValue.TopicPartitions;
import io.barnabas.protocol.coordinator.ShareGroupMemberMetadataKey;
import io.barnabas.protocol.coordinator.ShareGroupMemberMetadataValue;
import io.barnabas.protocol.coordinator.ShareGroupMetadataKey;
import io.barnabas.protocol.coordinator.ShareGroupMetadataValue;
import io.barnabas.protocol.coordinator.ShareGroupStatePartitionMetadataKey;
import io.barnabas.protocol.coordinator.ShareGroupStatePartitionMetadataValue;
import io.barnabas.protocol.coordinator.ShareGroupStatePartitionMetadataValue.TopicInfo;
import io.barnabas.protocol.coordinator.ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo;
import io.barnabas.protocol.coordinator.ShareGroupTargetAssignmentMemberKey;
import io.barnabas.protocol.coordinator.ShareGroupTargetAssignmentMemberValue;
import io.barnabas.protocol.coordinator.ShareGroupTargetAssignmentMemberValue.TopicPartition;
import io.barnabas.protocol.coordinator.ShareGroupTargetAssignmentMetadataKey;
import io.barnabas.protocol.coordinator.ShareGroupTargetAssignmentMetadataValue;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Builds the records of one share group, in Kafka's format. */
record ShareRecords(String groupId) implements EpochChange.Records<ShareMember, Assignment> {
  CoordinatorRecord groupEpoch(int epoch, long metadataHash) {
    return CoordinatorRecord.of(
        new ShareGroupMetadataKey().groupId(groupId),
        new ShareGroupMetadataValue().epoch(epoch).metadataHash(metadataHash));
  }

  @Override
  public CoordinatorRecord member(ShareMember member) {
    ShareMember.Metadata metadata = member.metadata();
    return CoordinatorRecord.of(
        memberKey(member.memberId()),
        new ShareGroupMemberMetadataValue()
            .rackId(metadata.rackId())
            .clientId(metadata.clientId())
            .clientHost(metadata.clientHost())
            .subscribedTopicNames(List.copyOf(metadata.topics())));
  }

  @Override
  public CoordinatorRecord targetEpoch(TargetEpoch target) {
    return CoordinatorRecord.of(
        new ShareGroupTargetAssignmentMetadataKey().groupId(groupId),
        new ShareGroupTargetAssignmentMetadataValue()
            .assignmentEpoch(target.epoch())
            .assignmentTimestamp(target.computedMs()));
  }

  @Override
  public CoordinatorRecord target(String memberId, Assignment target) {
    return CoordinatorRecord.of(
        targetKey(memberId),
        new ShareGroupTargetAssignmentMemberValue()
            .topicPartitions(
                target.map((id, all) -> new TopicPartition().topicId(id).partitions(all))));
  }

  @Override
  public CoordinatorRecord current(ShareMember member) {
    return CoordinatorRecord.of(
        currentKey(member.memberId()),
        new ShareGroupCurrentMemberAssignmentValue()
            .memberEpoch(member.epoch())
            .previousMemberEpoch(member.previousEpoch())
            .state(MemberState.STABLE.code())
            .assignedPartitions(
                member
                    .assigned()
                    .map((id, all) -> new TopicPartitions().topicId(id).partitions(all))));
  }

  CoordinatorRecord partitions(StatePartitions all) {
    BiFunction<Uuid, List<Integer>, TopicPartitionsInfo> info =
        (id, partitions) ->
            new TopicPartitionsInfo().topicId(id).topicName(all.nameOf(id)).partitions(partitions);
    return CoordinatorRecord.of(
        new ShareGroupStatePartitionMetadataKey().groupId(groupId),
        new ShareGroupStatePartitionMetadataValue()
            .initializingTopics(all.initializing().map(info))
            .initializedTopics(all.initialized().map(info))
            .deletingTopics(
                all.deleting().stream()
                    .map(id -> new TopicInfo().topicId(id).topicName(all.nameOf(id)))
                    .toList()));
  }

  /** Kafka loads tombstones only in this order. */
  @Override
  public List<CoordinatorRecord> tombstonesOf(String memberId) {
    return Stream.of(currentKey(memberId), targetKey(memberId), memberKey(memberId))
        .map(CoordinatorRecord::tombstone)
        .toList();
  }

  /** Returns the tombstones that delete an empty group. Kafka loads them only in this order. */
  List<CoordinatorRecord> noGroup() {
    return List.of(
        CoordinatorRecord.tombstone(new ShareGroupTargetAssignmentMetadataKey().groupId(groupId)),
        CoordinatorRecord.tombstone(new ShareGroupStatePartitionMetadataKey().groupId(groupId)),
        CoordinatorRecord.tombstone(new ShareGroupMetadataKey().groupId(groupId)));
  }

  private Message memberKey(String memberId) {
    return new ShareGroupMemberMetadataKey().groupId(groupId).memberId(memberId);
  }

  private Message targetKey(String memberId) {
    return new ShareGroupTargetAssignmentMemberKey().groupId(groupId).memberId(memberId);
  }

  private Message currentKey(String memberId) {
    return new ShareGroupCurrentMemberAssignmentKey().groupId(groupId).memberId(memberId);
  }
}
