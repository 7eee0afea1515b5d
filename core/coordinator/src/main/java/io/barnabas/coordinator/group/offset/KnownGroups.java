package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.group.Group;
import io.barnabas.coordinator.group.Groups;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * All groups that clients can see: those of a protocol, and those known only by their offsets.
 *
 * @param lingering groups that stay known without offsets until the next check for expiry. As in
 *     Kafka, such a group can still be deleted after its topic. Not in the log; the newest.
 */
record KnownGroups(
    Groups groups,
    CommittedOffsets offsets,
    PendingOffsets pending,
    SequencedSet<String> lingering) {
  private static final int MAX_LINGERING = 200;
  private static final int MAX_LINGERING_ID_LENGTH = 255;

  /** The group may be about to lose its last offset. */
  void linger(String groupId) {
    if (groups.find(groupId) == null && groupId.length() <= MAX_LINGERING_ID_LENGTH) {
      lingering.addLast(groupId);
    }
    if (lingering.size() > MAX_LINGERING) {
      lingering.removeFirst();
    }
  }

  @Nullable Group find(String groupId) {
    Group group = groups.find(groupId);
    if (group != null) {
      return group;
    }
    return hasOffsets(groupId) ? new OffsetsOnlyGroup(groupId) : null;
  }

  /** Those of open transactions count too, and the former ones of a lingering group. */
  boolean hasOffsets(String groupId) {
    return offsets.contains(groupId) || pending.hasGroup(groupId) || lingering.contains(groupId);
  }

  /** A copy of the ids of the groups that have offsets, each once. */
  List<String> idsWithOffsets() {
    List<String> ids = new ArrayList<>(offsets.groupIds());
    pending.groupIds().stream().filter(it -> !offsets.contains(it)).forEach(ids::add);
    lingering.stream()
        .filter(it -> !offsets.contains(it) && !pending.hasGroup(it))
        .forEach(ids::add);
    return ids;
  }

  /**
   * The group, which must be there.
   *
   * @throws RefusedException GROUP_ID_NOT_FOUND
   */
  Group require(String groupId) {
    Group group = find(groupId);
    if (group == null) {
      throw new RefusedException(ErrorCode.GROUP_ID_NOT_FOUND, "There is no group " + groupId);
    }
    return group;
  }

  /** A copy, each group once. */
  List<Group> all() {
    List<Group> all = new ArrayList<>(groups.all());
    for (String groupId : idsWithOffsets()) {
      if (groups.find(groupId) == null) {
        all.add(new OffsetsOnlyGroup(groupId));
      }
    }
    return all;
  }
}
