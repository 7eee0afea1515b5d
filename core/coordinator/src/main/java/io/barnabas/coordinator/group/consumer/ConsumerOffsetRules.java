package io.barnabas.coordinator.group.consumer;

import io.barnabas.coordinator.group.OffsetCommitter;
import io.barnabas.coordinator.group.PartitionCommitCheck;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.TopicCatalog.Topic;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import org.jspecify.annotations.Nullable;

/** Decides who may commit and fetch a consumer group's offsets. */
record ConsumerOffsetRules(ConsumerGroup group, TopicCatalog topics) {

  PartitionCommitCheck commit(OffsetCommitter committer) {
    if (committer.isFromOutside(group)) {
      return PartitionCommitCheck.PASS;
    }
    ConsumerMember member = group.requireMember(committer.memberId());
    if (!member.usesClassicProtocol()) {
      committer.requireMemberEpochVersion();
    }
    int epoch = committer.generationOrEpoch();
    if (epoch == member.epoch()) {
      return PartitionCommitCheck.PASS;
    }
    if (epoch > member.epoch()) {
      throw refusal(member, "epoch " + epoch + " is newer than the member's " + member.epoch());
    }
    return (topic, partition) -> checkOwned(member, epoch, topic, partition);
  }

  /** An older epoch will do for a partition that the member has had since then (KIP-1251). */
  private void checkOwned(ConsumerMember member, int epoch, String topicName, int partition) {
    Topic topic = topics.find(topicName);
    Integer since = topic == null ? null : since(member.current(), topic, partition);
    String name = topicName + "-" + partition;
    if (since == null) {
      throw refusal(member, name + " is not the member's");
    }
    if (epoch < since) {
      throw refusal(member, name + " is the member's since epoch " + since + ", not " + epoch);
    }
  }

  private static @Nullable Integer since(CurrentAssignment current, Topic topic, int partition) {
    Integer since = current.assigned().epochOf(topic.id(), partition);
    return since != null ? since : current.pendingRevocation().epochOf(topic.id(), partition);
  }

  void fetch(@Nullable String memberId, int memberEpoch) {
    if (memberId == null && memberEpoch < 0) {
      return;
    }
    ConsumerMember member = group.requireMember(memberId == null ? "" : memberId);
    if (memberEpoch != member.epoch()) {
      throw refusal(member, "epoch " + memberEpoch + " is not the member's " + member.epoch());
    }
  }

  private static RefusedException refusal(ConsumerMember member, String why) {
    return new RefusedException(
        member.usesClassicProtocol() ? ErrorCode.ILLEGAL_GENERATION : ErrorCode.STALE_MEMBER_EPOCH,
        why);
  }
}
