package io.barnabas.coordinator.group.share;

import io.barnabas.coordinator.group.Group;
import io.barnabas.coordinator.group.GroupProtocol;
import io.barnabas.coordinator.runtime.StateBudget;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;

/** Looks up share groups among a coordinator's groups. */
record ShareLookup(GroupProtocol.Host host) {
  /**
   * @throws RefusedException GROUP_ID_NOT_FOUND
   */
  ShareGroup require(String groupId) {
    Group found = host.groups().find(groupId);
    if (found instanceof ShareGroup group) {
      return group;
    }
    throw new RefusedException(
        ErrorCode.GROUP_ID_NOT_FOUND,
        isFree(groupId)
            ? "there is no share group " + groupId
            : "group "
                + groupId
                + " is not a share group, but a group of another type. A share consumer needs a group id of its own");
  }

  /**
   * A new group is registered only when its first record is replayed. It never replaces a group of
   * another type.
   */
  ShareGroup findOrNew(String groupId) {
    if (!isFree(groupId)) {
      return require(groupId);
    }
    ShareGroup group = new ShareGroup(groupId, host.context().undoLog());
    host.context()
        .requireHeap(
            StateBudget.Demand.NEW, group.heap().bytes(), ErrorCode.GROUP_MAX_SIZE_REACHED);
    return group;
  }

  private boolean isFree(String groupId) {
    return host.groups().find(groupId) == null && !host.hasOffsets().test(groupId);
  }
}
