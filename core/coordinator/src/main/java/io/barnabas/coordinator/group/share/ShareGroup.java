package io.barnabas.coordinator.group.share;

import io.barnabas.coordinator.group.GroupType;
import io.barnabas.coordinator.group.OffsetCommitter;
import io.barnabas.coordinator.group.OffsetsUnused;
import io.barnabas.coordinator.group.PartitionCommitCheck;
import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.group.consumer.EpochGroup;
import io.barnabas.coordinator.group.consumer.GroupEpoch;
import io.barnabas.coordinator.group.member.Tally;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.HeapAccount;
import io.barnabas.coordinator.runtime.TrackedMap;
import io.barnabas.coordinator.runtime.TrackedValue;
import io.barnabas.coordinator.runtime.UndoLog;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The replayed state of a share group. Changed only by {@link ShareReplay}. */
final class ShareGroup extends EpochGroup<ShareMember, Assignment> {
  private static final long GROUP_BYTES = 900;

  private final TrackedValue<GroupEpoch> epoch;
  private final Tally<String> topics;

  /** A single-entry map, because a {@code TrackedMap} also updates the heap account on undo. */
  private final TrackedMap<String, StatePartitions> partitions;

  private int failures;

  ShareGroup(String groupId, UndoLog undoLog) {
    super(groupId, undoLog, 1, Assignment.EMPTY, ShareMember::heapBytes, Assignment::heapBytes);
    heap().setOwn(GROUP_BYTES + HeapAccount.bytesOfId(groupId));
    epoch = new TrackedValue<>(undoLog, new GroupEpoch(1, 0, 0));
    topics = new Tally<>(undoLog);
    partitions = new TrackedMap<>(undoLog, heap().weighing((_, all) -> all.heapBytes()));
  }

  @Override
  public GroupType type() {
    return GroupType.SHARE;
  }

  @Override
  public String stateName() {
    return isEmpty() ? "Empty" : "Stable";
  }

  /**
   * A share group is never replaced by another type, which would orphan its state at the share
   * coordinator.
   */
  @Override
  public boolean givesWayTo(GroupType type) {
    return false;
  }

  @Override
  public boolean expires() {
    return false;
  }

  @Override
  public PartitionCommitCheck validateOffsetCommit(OffsetCommitter committer) {
    throw hasNoOffsets();
  }

  /** An offset fetch returns no offsets and no error, as for a group that does not exist. */
  @Override
  public void validateOffsetFetch(@Nullable String memberId, int memberEpoch) {}

  @Override
  public void validateOffsetDelete() {
    throw hasNoOffsets();
  }

  private RefusedException hasNoOffsets() {
    return new RefusedException(
        ErrorCode.GROUP_ID_NOT_FOUND,
        "group " + groupId() + " is a share group, not a consumer group");
  }

  /**
   * {@link ShareOffsets#deleteAll} runs first, so any remaining state means that the group was used
   * again since.
   */
  @Override
  public void validateDelete() {
    requireEmpty();
    if (!partitions().names().isEmpty()) {
      throw new RefusedException(
          ErrorCode.NON_EMPTY_GROUP, "share group " + groupId() + " is in use again");
    }
  }

  void requireEmpty() {
    if (!isEmpty()) {
      throw new RefusedException(
          ErrorCode.NON_EMPTY_GROUP, "share group " + groupId() + " has members");
    }
  }

  @Override
  public boolean isSubscribedTo(String topic) {
    return topics.count(topic) > 0;
  }

  @Override
  public OffsetsUnused offsetsUnused() {
    return new OffsetsUnused.SinceCommit();
  }

  @Override
  public List<CoordinatorRecord> tombstones() {
    return new ShareRecords(groupId()).noGroup();
  }

  GroupEpoch epoch() {
    return epoch.get();
  }

  /** Returns a live view of the members, by member id. */
  Map<String, ShareMember> members() {
    return members.asMap();
  }

  /** Returns a live view of each topic's subscriber count. */
  Map<String, Integer> subscribers() {
    return topics.asMap();
  }

  StatePartitions partitions() {
    return Objects.requireNonNullElse(partitions.get(groupId()), StatePartitions.NONE);
  }

  /** Counts a failed initialization, and returns the number of consecutive failures before it. */
  int countFailure() {
    return failures++;
  }

  void forgetFailures() {
    failures = 0;
  }

  void setEpoch(GroupEpoch newEpoch) {
    epoch.set(newEpoch);
  }

  void setPartitions(StatePartitions all) {
    partitions.put(groupId(), all);
  }

  void put(ShareMember member) {
    uncount(members.put(member.memberId(), member));
    member.metadata().topics().forEach(topics::add);
  }

  void remove(String memberId) {
    uncount(members.remove(memberId));
  }

  private void uncount(@Nullable ShareMember member) {
    if (member != null) {
      member.metadata().topics().forEach(topics::remove);
    }
  }
}
