package io.barnabas.coordinator.group.classic;

import io.barnabas.coordinator.group.OffsetCommitter;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;

/** Decides who may commit offsets of a classic group, and when. */
final class CommitRules {
  private CommitRules() {}

  static void check(ClassicGroup group, OffsetCommitter committer) {
    if (group.state() instanceof ClassicState.Dead) {
      throw new RefusedException(
          ErrorCode.COORDINATOR_NOT_AVAILABLE, "The group " + group.groupId() + " is unloaded");
    }
    if (committer.generationOrEpoch() < 0 && group.isEmpty()) {
      return; // From outside of the group, which nobody uses: an administrator, or a lone consumer.
    }
    if (saysWhoItIs(committer)) {
      group.requireMember(
          committer.memberId(), committer.groupInstanceId(), committer.generationOrEpoch());
    } else if (!committer.transactional() && !group.isEmpty()) {
      throw new RefusedException(
          ErrorCode.UNKNOWN_MEMBER_ID,
          "The group " + group.groupId() + " has members, and only they may commit");
    }
    if (!committer.transactional() && group.state() instanceof ClassicState.CompletingRebalance) {
      // It knows the generation, but not yet what it owns in it.
      throw new RefusedException(
          ErrorCode.REBALANCE_IN_PROGRESS, "The group " + group.groupId() + " is rebalancing");
    }
  }

  /** Producers before KIP-447 commit in transactions without saying for which member. */
  private static boolean saysWhoItIs(OffsetCommitter committer) {
    return committer.generationOrEpoch() >= 0
        || !committer.memberId().isEmpty()
        || committer.groupInstanceId() != null;
  }
}
