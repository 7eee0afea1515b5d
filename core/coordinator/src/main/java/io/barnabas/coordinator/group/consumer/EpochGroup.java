package io.barnabas.coordinator.group.consumer;

import io.barnabas.coordinator.group.Group;
import io.barnabas.coordinator.group.OffsetCommitter;
import io.barnabas.coordinator.group.PartitionCommitCheck;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.member.MemberErrors;
import io.barnabas.coordinator.runtime.HeapAccount;
import io.barnabas.coordinator.runtime.TrackedMap;
import io.barnabas.coordinator.runtime.TrackedValue;
import io.barnabas.coordinator.runtime.UndoLog;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.ListGroupsResponse.ListedGroup;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A group with server-side assignment: a consumer, share or streams group. Members and target
 * assignments change only through replay.
 *
 * @param <M> the member type
 * @param <T> the type of a member's assignment
 */
public abstract class EpochGroup<M extends EpochMember, T> implements Group {
  private static final long NEVER_CHECKED = Long.MIN_VALUE;

  protected final TrackedMap<String, M> members;
  private final String groupId;
  private final HeapAccount heap = new HeapAccount();
  private final TrackedValue<TargetEpoch> targetEpoch;
  private final TrackedMap<String, T> targets;
  final T noTarget;
  private long checkedCatalog = NEVER_CHECKED;

  protected EpochGroup(
      String groupId,
      UndoLog undoLog,
      int firstTargetEpoch,
      T noTarget,
      ToLongFunction<M> memberBytes,
      ToLongFunction<T> targetBytes) {
    this.groupId = groupId;
    this.noTarget = noTarget;
    targetEpoch = new TrackedValue<>(undoLog, new TargetEpoch(firstTargetEpoch, 0));
    members = new TrackedMap<>(undoLog, heap.weighing((_, it) -> memberBytes.applyAsLong(it)));
    targets = new TrackedMap<>(undoLog, heap.weighing((_, it) -> targetBytes.applyAsLong(it)));
  }

  @Override
  public String groupId() {
    return groupId;
  }

  @Override
  public HeapAccount heap() {
    return heap;
  }

  @Override
  public boolean isEmpty() {
    return members.isEmpty();
  }

  @Override
  public ListedGroup listed() {
    String type = type().wireName();
    return new ListedGroup()
        .groupId(groupId)
        .protocolType(type)
        .groupState(stateName())
        .groupType(type);
  }

  @Override
  public PartitionCommitCheck validateOffsetCommit(OffsetCommitter committer) {
    if (committer.isFromOutside(this)) {
      return PartitionCommitCheck.PASS;
    }
    M member = requireMember(committer.memberId());
    if (!member.usesClassicProtocol()) {
      committer.requireMemberEpochVersion();
    }
    int epoch = committer.generationOrEpoch();
    if (epoch > member.epoch()) {
      throw stale(member, "epoch " + epoch + " is newer than the member epoch " + member.epoch());
    }
    return epoch == member.epoch()
        ? PartitionCommitCheck.PASS
        : (topic, partition) -> checkOwned(member, epoch, topic, partition);
  }

  /**
   * An older member epoch is accepted if the member has owned the partition since that epoch
   * (KIP-1251).
   */
  private void checkOwned(M member, int epoch, String topic, int partition) {
    Integer since = ownedSince(member, topic, partition);
    String name = topic + "-" + partition;
    if (since == null) {
      throw stale(member, name + " is not assigned to the member");
    }
    if (epoch < since) {
      throw stale(
          member, name + " was assigned to the member in epoch " + since + ", not " + epoch);
    }
  }

  /**
   * Returns the epoch in which the member was assigned the partition, or null if it does not own
   * the partition.
   */
  protected @Nullable Integer ownedSince(M member, String topic, int partition) {
    return null;
  }

  @Override
  public void validateOffsetFetch(@Nullable String memberId, int memberEpoch) {
    if (memberId == null && memberEpoch < 0) {
      return;
    }
    M member = requireMember(memberId == null ? "" : memberId);
    if (memberEpoch != member.epoch()) {
      throw stale(
          member, "epoch " + memberEpoch + " does not match the member epoch " + member.epoch());
    }
  }

  private static RefusedException stale(EpochMember member, String why) {
    return new RefusedException(
        member.usesClassicProtocol() ? ErrorCode.ILLEGAL_GENERATION : ErrorCode.STALE_MEMBER_EPOCH,
        why);
  }

  public TargetEpoch targetEpoch() {
    return targetEpoch.get();
  }

  public @Nullable M member(String memberId) {
    return members.get(memberId);
  }

  /**
   * Returns a member.
   *
   * @throws RefusedException UNKNOWN_MEMBER_ID if the member does not exist
   */
  public M requireMember(String memberId) {
    M member = members.get(memberId);
    if (member == null) {
      throw MemberErrors.unknownMember(groupId, memberId);
    }
    return member;
  }

  /** Returns a member's target assignment. */
  public T target(String memberId) {
    return Objects.requireNonNullElse(targets.get(memberId), noTarget);
  }

  public void setTargetEpoch(TargetEpoch newEpoch) {
    targetEpoch.set(newEpoch);
  }

  public void setTarget(String memberId, T target) {
    targets.put(memberId, target);
  }

  public void removeTarget(String memberId) {
    targets.remove(memberId);
  }

  /** Whether the subscribed topics have yet to be compared with this version of the catalog. */
  public boolean isToBeCheckedWith(TopicCatalog topics) {
    return checkedCatalog != topics.version();
  }

  public void checkedWith(TopicCatalog topics) {
    checkedCatalog = topics.version();
  }

  /**
   * Forces the subscribed topics to be checked again, because the last check's result could not be
   * written.
   */
  public void forgetCheck() {
    checkedCatalog = NEVER_CHECKED;
  }
}
