package io.barnabas.coordinator.group;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import org.jspecify.annotations.Nullable;

/**
 * Identifies who commits offsets, as the request says.
 *
 * @param memberId empty for a commit from outside the group
 * @param groupInstanceId of a static member
 * @param generationOrEpoch generation of a classic group, member epoch of a consumer group; -1 from
 *     outside
 * @param transactional whether the commit is part of a transaction
 */
public record OffsetCommitter(
    String memberId,
    @Nullable String groupInstanceId,
    int generationOrEpoch,
    boolean transactional,
    short apiVersion) {
  private static final short FIRST_VERSION_WITH_MEMBER_EPOCH = 9;

  /** An administrator may commit to an empty group; a producer that names no member always may. */
  public boolean isFromOutside(Group group) {
    return (generationOrEpoch < 0 && group.isEmpty())
        || (transactional
            && generationOrEpoch == -1
            && memberId.isEmpty()
            && groupInstanceId == null);
  }

  /**
   * Older versions of OffsetCommit lack the errors that a member with an epoch must understand.
   *
   * @throws RefusedException UNSUPPORTED_VERSION
   */
  public void requireMemberEpochVersion() {
    if (!transactional && apiVersion < FIRST_VERSION_WITH_MEMBER_EPOCH) {
      throw new RefusedException(
          ErrorCode.UNSUPPORTED_VERSION, "a member of this group needs version 9 of OffsetCommit");
    }
  }
}
