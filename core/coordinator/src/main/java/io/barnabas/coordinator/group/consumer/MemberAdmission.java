package io.barnabas.coordinator.group.consumer;

import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.group.member.MemberErrors;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import org.jspecify.annotations.Nullable;

/** Finds out who a heartbeat is from, lets new members in, and fences those of old. */
record MemberAdmission(int maxSize) {
  /**
   * The member as it is before the heartbeat, which may be one that has just come. A static member
   * in the place of another is noted in the change.
   *
   * @param memberId not empty
   * @param owned what the member says it has; null when it does not say
   * @throws RefusedException UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, UNRELEASED_INSTANCE_ID,
   *     FENCED_INSTANCE_ID or GROUP_MAX_SIZE_REACHED
   */
  ConsumerMember admit(
      GroupChange change,
      ConsumerGroupHeartbeatRequest request,
      String memberId,
      @Nullable Assignment owned) {
    ConsumerGroup group = change.group();
    String instanceId = request.instanceId();
    if (request.memberEpoch() != 0) {
      ConsumerMember member = known(group, memberId, instanceId);
      checkEpoch(member, request.memberEpoch(), owned);
      return member;
    }
    checkRoom(group, memberId, instanceId);
    if (instanceId != null) {
      return staticMember(change, memberId, instanceId);
    }
    ConsumerMember member = group.member(memberId);
    return member == null ? joining(memberId) : member;
  }

  void checkRoom(ConsumerGroup group, String memberId, @Nullable String instanceId) {
    boolean replaces = instanceId != null && group.staticMember(instanceId) != null;
    if (!replaces && group.members().size() >= maxSize && group.member(memberId) == null) {
      throw MemberErrors.groupFull(group.groupId(), maxSize);
    }
  }

  static ConsumerMember joining(String memberId) {
    return new ConsumerMember(memberId, MemberMetadata.NONE, CurrentAssignment.JOINING);
  }

  private static ConsumerMember staticMember(
      GroupChange change, String memberId, String instanceId) {
    String present = change.group().staticMember(instanceId);
    ConsumerMember before = present == null ? null : change.group().member(present);
    if (before == null) {
      return joining(memberId);
    }
    if (before.epoch() != CurrentAssignment.STATIC_LEFT && !before.usesClassicProtocol()) {
      return stillThere(before, memberId, instanceId);
    }
    ConsumerMember after = before.renamed(memberId);
    change.replace(before, after);
    return after;
  }

  /**
   * A member that joins again, because its answer was lost or it was fenced, is itself. (Kafka
   * makes it wait for its own session to time out.)
   */
  private static ConsumerMember stillThere(
      ConsumerMember before, String memberId, String instanceId) {
    if (before.memberId().equals(memberId)) {
      return before;
    }
    throw MemberErrors.unreleasedInstance(instanceId, before.memberId());
  }

  /**
   * The member that a request is from, when it does not join.
   *
   * @throws RefusedException UNKNOWN_MEMBER_ID or FENCED_INSTANCE_ID
   */
  static ConsumerMember known(ConsumerGroup group, String memberId, @Nullable String instanceId) {
    if (instanceId != null) {
      MemberErrors.requireHolder(instanceId, group.staticMember(instanceId), memberId);
    }
    return group.requireMember(memberId);
  }

  /**
   * A member whose last answer was lost comes with the epoch before: that is fine as long as it has
   * nothing that was not its in the new one.
   */
  private static void checkEpoch(ConsumerMember member, int epoch, @Nullable Assignment owned) {
    if (epoch == member.epoch()) {
      return;
    }
    CurrentAssignment current = member.current();
    boolean answerLost =
        epoch < current.memberEpoch()
            && epoch == current.previousMemberEpoch()
            && owned != null
            && current.assigned().containsAll(owned);
    if (!answerLost) {
      throw MemberErrors.fencedEpoch(epoch, current.memberEpoch());
    }
  }
}
