package io.barnabas.coordinator.group.streams;

import io.barnabas.coordinator.group.OffsetCommitter;
import io.barnabas.coordinator.group.PartitionCommitCheck;
import io.barnabas.coordinator.group.streams.task.TaskId;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import org.jspecify.annotations.Nullable;

/** Decides who may commit and fetch a streams group's offsets. */
record StreamsOffsetRules(StreamsGroup group) {
  PartitionCommitCheck commit(OffsetCommitter committer) {
    if (committer.isFromOutside(group)) {
      return PartitionCommitCheck.PASS;
    }
    StreamsMember member = group.requireMember(committer.memberId());
    committer.requireMemberEpochVersion();
    int epoch = committer.generationOrEpoch();
    if (epoch > member.epoch()) {
      throw stale(epoch, member);
    }
    return epoch == member.epoch()
        ? PartitionCommitCheck.PASS
        : (topic, partition) -> checkOwned(member, epoch, topic, partition);
  }

  /** An older epoch will do for a task that has been the member's since then (KIP-1251). */
  private void checkOwned(StreamsMember member, int epoch, String topic, int partition) {
    String subtopologyId = group.topology().readerOf(topic);
    Integer since =
        subtopologyId == null
            ? null
            : member.current().activeSince().get(new TaskId(subtopologyId, partition));
    if (since == null || epoch < since) {
      throw stale(epoch, member);
    }
  }

  void fetch(@Nullable String memberId, int memberEpoch) {
    if (memberId == null && memberEpoch < 0) {
      return;
    }
    StreamsMember member = group.requireMember(memberId == null ? "" : memberId);
    if (memberEpoch != member.epoch()) {
      throw stale(memberEpoch, member);
    }
  }

  private static RefusedException stale(int epoch, StreamsMember member) {
    return new RefusedException(
        ErrorCode.STALE_MEMBER_EPOCH, "epoch " + epoch + " is not the member's " + member.epoch());
  }
}
