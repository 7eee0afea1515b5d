package io.barnabas.coordinator.group.share;

import io.barnabas.coordinator.group.Group;
import io.barnabas.coordinator.group.GroupType;
import io.barnabas.coordinator.group.OffsetCommitter;
import io.barnabas.coordinator.group.OffsetsUnused;
import io.barnabas.coordinator.group.PartitionCommitCheck;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.group.consumer.GroupEpoch;
import io.barnabas.coordinator.group.consumer.TargetEpoch;
import io.barnabas.coordinator.group.member.Tally;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.HeapAccount;
import io.barnabas.coordinator.runtime.TrackedMap;
import io.barnabas.coordinator.runtime.TrackedValue;
import io.barnabas.coordinator.runtime.UndoLog;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.ListGroupsResponse.ListedGroup;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A share group as its records have it. Changed by {@link ShareReplay} only. */
final class ShareGroup implements Group {
  private static final long GROUP_BYTES = 900;

  private final String groupId;
  private final HeapAccount heap = new HeapAccount();
  private final TrackedValue<GroupEpoch> epoch;
  private final TrackedValue<TargetEpoch> targetEpoch;
  private final TrackedMap<String, ShareMember> members;
  private final TrackedMap<String, Assignment> targets;
  private final Tally<String> topics;

  /** Has one entry; a map, because that tells the account of an undo too. */
  private final TrackedMap<String, StatePartitions> partitions;

  private long checkedCatalog = Long.MIN_VALUE;
  private int failures;

  ShareGroup(String groupId, UndoLog undoLog) {
    this.groupId = groupId;
    heap.setOwn(GROUP_BYTES + HeapAccount.bytesOfId(groupId));
    epoch = new TrackedValue<>(undoLog, new GroupEpoch(1, 0, 0));
    targetEpoch = new TrackedValue<>(undoLog, new TargetEpoch(1, 0));
    members = new TrackedMap<>(undoLog, heap.weighing((_, member) -> member.heapBytes()));
    targets = new TrackedMap<>(undoLog, heap.weighing((_, target) -> target.heapBytes()));
    topics = new Tally<>(undoLog);
    partitions = new TrackedMap<>(undoLog, heap.weighing((_, all) -> all.heapBytes()));
  }

  @Override
  public String groupId() {
    return groupId;
  }

  @Override
  public GroupType type() {
    return GroupType.SHARE;
  }

  @Override
  public HeapAccount heap() {
    return heap;
  }

  @Override
  public String stateName() {
    return isEmpty() ? "Empty" : "Stable";
  }

  @Override
  public boolean isEmpty() {
    return members.isEmpty();
  }

  /** Its state at the share coordinator would be left behind. */
  @Override
  public boolean givesWayTo(GroupType type) {
    return false;
  }

  @Override
  public boolean expires() {
    return false;
  }

  @Override
  public ListedGroup listed() {
    return new ListedGroup()
        .groupId(groupId)
        .protocolType("share")
        .groupState(stateName())
        .groupType(type().wireName());
  }

  @Override
  public PartitionCommitCheck validateOffsetCommit(OffsetCommitter committer) {
    throw hasNoOffsets();
  }

  /** As for a group that is not there, there are no offsets and no error. */
  @Override
  public void validateOffsetFetch(@Nullable String memberId, int memberEpoch) {}

  @Override
  public void validateOffsetDelete() {
    throw hasNoOffsets();
  }

  private RefusedException hasNoOffsets() {
    return new RefusedException(
        ErrorCode.GROUP_ID_NOT_FOUND,
        "group " + groupId + " is a share group, not a consumer group");
  }

  /** {@link ShareOffsets#deleteAll} comes first; state that is there now was made since. */
  @Override
  public void validateDelete() {
    requireEmpty();
    if (!partitions().names().isEmpty()) {
      throw new RefusedException(
          ErrorCode.NON_EMPTY_GROUP, "share group " + groupId + " is in use again");
    }
  }

  void requireEmpty() {
    if (!isEmpty()) {
      throw new RefusedException(
          ErrorCode.NON_EMPTY_GROUP, "share group " + groupId + " has members");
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
    return new ShareRecords(groupId).noGroup();
  }

  GroupEpoch epoch() {
    return epoch.get();
  }

  TargetEpoch targetEpoch() {
    return targetEpoch.get();
  }

  @Nullable ShareMember member(String memberId) {
    return members.get(memberId);
  }

  /** A view, by member id. */
  Map<String, ShareMember> members() {
    return members.asMap();
  }

  Assignment target(String memberId) {
    return Objects.requireNonNullElse(targets.get(memberId), Assignment.EMPTY);
  }

  /** How many members subscribe to each topic; a view. */
  Map<String, Integer> subscribers() {
    return topics.asMap();
  }

  StatePartitions partitions() {
    return Objects.requireNonNullElse(partitions.get(groupId), StatePartitions.NONE);
  }

  /** Whether the subscribed topics have yet to be compared with this version of the catalog. */
  boolean isToBeCheckedWith(TopicCatalog catalog) {
    return checkedCatalog != catalog.version();
  }

  void checkedWith(TopicCatalog catalog) {
    checkedCatalog = catalog.version();
  }

  void forgetCheck() {
    checkedCatalog = Long.MIN_VALUE;
  }

  /** An initialization has failed; gives how many did so before, in a row. */
  int countFailure() {
    return failures++;
  }

  void forgetFailures() {
    failures = 0;
  }

  void setEpoch(GroupEpoch newEpoch) {
    epoch.set(newEpoch);
  }

  void setTargetEpoch(TargetEpoch newEpoch) {
    targetEpoch.set(newEpoch);
  }

  void setPartitions(StatePartitions all) {
    partitions.put(groupId, all);
  }

  void setTarget(String memberId, Assignment target) {
    targets.put(memberId, target);
  }

  void removeTarget(String memberId) {
    targets.remove(memberId);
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
