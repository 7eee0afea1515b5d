package io.barnabas.coordinator.group.member;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import org.jspecify.annotations.Nullable;

/** Heartbeat errors shared by all group types. */
public final class MemberErrors {
  private MemberErrors() {}

  public static RefusedException invalid(String why) {
    return RefusedException.invalidRequest(why);
  }

  /** Accepts null, which means that the id is absent or unchanged. */
  public static void requireNotBlank(@Nullable String id, String what) {
    if (id != null && id.isBlank()) {
      throw invalid("the " + what + " id must not be empty");
    }
  }

  public static RefusedException unknownMember(String groupId, String memberId) {
    return new RefusedException(
        ErrorCode.UNKNOWN_MEMBER_ID, "member " + memberId + " is not in group " + groupId);
  }

  public static RefusedException groupFull(String groupId, int maxSize) {
    return new RefusedException(
        ErrorCode.GROUP_MAX_SIZE_REACHED,
        "group " + groupId + " has its " + maxSize + " members already");
  }

  public static RefusedException fencedEpoch(int epoch, int memberEpoch) {
    return new RefusedException(
        ErrorCode.FENCED_MEMBER_EPOCH,
        "epoch %d does not match the member epoch %d; the member must give up its partitions and rejoin"
            .formatted(epoch, memberEpoch));
  }

  public static RefusedException unreleasedInstance(String instanceId, String holderId) {
    return new RefusedException(
        ErrorCode.UNRELEASED_INSTANCE_ID,
        "instance id " + instanceId + " is still in use by member " + holderId);
  }

  /**
   * Checks that a static member holds its instance id.
   *
   * @param holderId the member that holds the instance id, or null
   * @throws RefusedException UNKNOWN_MEMBER_ID or FENCED_INSTANCE_ID
   */
  public static void requireHolder(String instanceId, @Nullable String holderId, String memberId) {
    if (holderId == null) {
      throw new RefusedException(
          ErrorCode.UNKNOWN_MEMBER_ID, "instance id " + instanceId + " is not in the group");
    }
    if (!holderId.equals(memberId)) {
      throw new RefusedException(
          ErrorCode.FENCED_INSTANCE_ID, "instance id " + instanceId + " is now member " + holderId);
    }
  }
}
