package io.barnabas.coordinator.group.streams;

import io.barnabas.coordinator.group.GroupType;
import io.barnabas.coordinator.group.OffsetsUnused;
import io.barnabas.coordinator.group.consumer.EpochGroup;
import io.barnabas.coordinator.group.streams.task.TaskId;
import io.barnabas.coordinator.group.streams.task.Tasks;
import io.barnabas.coordinator.group.streams.topology.Topology;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replayed state of a streams group. Epochs work as in a consumer group. Changed only by {@link
 * StreamsReplay}.
 */
final class StreamsGroup extends EpochGroup<StreamsMember, Tasks> {
  private static final long GROUP_BYTES = 1_400;

  private final StreamsSoftState soft = new StreamsSoftState(heap());
  private final TrackedValue<StreamsEpoch> epoch;

  /** A single-entry map, because a {@code TrackedMap} also updates the heap account on undo. */
  private final TrackedMap<String, Topology> topology;

  private final TrackedMap<String, String> staticMembers;
  private final TrackedMap<TaskId, List<String>> holders;

  StreamsGroup(String groupId, UndoLog undoLog) {
    super(groupId, undoLog, 1, Tasks.NONE, StreamsMember::heapBytes, Tasks::heapBytes);
    heap().setOwn(GROUP_BYTES + HeapAccount.bytesOfId(groupId));
    epoch = new TrackedValue<>(undoLog, StreamsEpoch.FIRST);
    topology = new TrackedMap<>(undoLog, heap().weighing((_, it) -> it.heapBytes()));
    staticMembers = new TrackedMap<>(undoLog);
    holders = new TrackedMap<>(undoLog);
  }

  @Override
  public GroupType type() {
    return GroupType.STREAMS;
  }

  @Override
  public String stateName() {
    if (isEmpty()) {
      return "Empty";
    }
    if (!hasTopology() || epoch().validatedTopologyEpoch() != topology().epoch()) {
      return "NotReady";
    }
    int target = targetEpoch().epoch();
    if (epoch().epoch() > target) {
      return "Assigning";
    }
    return members.values().stream().allMatch(it -> it.current().isReconciledTo(target))
        ? "Stable"
        : "Reconciling";
  }

  /** A stopped application may go back to {@code group.protocol=classic}. */
  @Override
  public boolean givesWayTo(GroupType type) {
    return isEmpty() && type == GroupType.CLASSIC;
  }

  @Override
  protected @Nullable Integer ownedSince(StreamsMember member, String topic, int partition) {
    String subtopologyId = topology().readerOf(topic);
    return subtopologyId == null
        ? null
        : member.current().activeSince().get(new TaskId(subtopologyId, partition));
  }

  @Override
  public void validateDelete() {
    if (!isEmpty()) {
      throw new RefusedException(
          ErrorCode.NON_EMPTY_GROUP, "streams group " + groupId() + " has members");
    }
  }

  @Override
  public boolean isSubscribedTo(String topic) {
    return !isEmpty() && topology().readerOf(topic) != null;
  }

  @Override
  public OffsetsUnused offsetsUnused() {
    return isEmpty()
        ? new OffsetsUnused.Since(epoch().group().sinceMs())
        : new OffsetsUnused.SinceCommitIfNotSubscribed();
  }

  @Override
  public List<CoordinatorRecord> tombstones() {
    return new StreamsRecords(groupId()).noGroup();
  }

  StreamsSoftState soft() {
    return soft;
  }

  StreamsEpoch epoch() {
    return epoch.get();
  }

  boolean hasTopology() {
    return !topology.isEmpty();
  }

  Topology topology() {
    return Objects.requireNonNullElse(topology.get(groupId()), Topology.NONE);
  }

  /** Returns a live view of the members, by member id. */
  Map<String, StreamsMember> members() {
    return members.asMap();
  }

  /** Returns the id of the member with this instance id, or null. */
  @Nullable String staticMember(@Nullable String instanceId) {
    return instanceId == null ? null : staticMembers.get(instanceId);
  }

  /** Returns the ids of the members that hold a task in any role, including pending revocation. */
  List<String> holdersOf(TaskId task) {
    return Objects.requireNonNullElse(holders.get(task), List.of());
  }

  void setEpoch(StreamsEpoch newEpoch) {
    epoch.set(newEpoch);
  }

  void setTopology(Topology newTopology) {
    topology.put(groupId(), newTopology);
  }

  void removeTopology() {
    topology.remove(groupId());
  }

  void put(StreamsMember member) {
    unindex(members.put(member.memberId(), member));
    String instanceId = member.metadata().instanceId();
    if (instanceId != null) {
      staticMembers.put(instanceId, member.memberId());
    }
    for (TaskId task : member.current().held()) {
      holders.put(
          task, Stream.concat(holdersOf(task).stream(), Stream.of(member.memberId())).toList());
    }
  }

  void remove(String memberId) {
    unindex(members.remove(memberId));
    soft.setOffsets(memberId, StreamsSoftState.TaskOffsets.NONE);
  }

  private void unindex(@Nullable StreamsMember member) {
    if (member == null) {
      return;
    }
    String instanceId = member.metadata().instanceId();
    if (instanceId != null && member.memberId().equals(staticMembers.get(instanceId))) {
      staticMembers.remove(instanceId);
    }
    for (TaskId task : member.current().held()) {
      List<String> others =
          holdersOf(task).stream().filter(it -> !it.equals(member.memberId())).toList();
      if (others.isEmpty()) {
        holders.remove(task);
      } else {
        holders.put(task, others);
      }
    }
  }
}
