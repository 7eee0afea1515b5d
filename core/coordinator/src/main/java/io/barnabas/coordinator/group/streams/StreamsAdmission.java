package io.barnabas.coordinator.group.streams;

import static io.barnabas.coordinator.group.member.MemberErrors.invalid;

import io.barnabas.coordinator.group.consumer.CurrentAssignment;
import io.barnabas.coordinator.group.member.MemberErrors;
import io.barnabas.coordinator.group.streams.task.Tasks;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest.TaskIds;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates heartbeats, identifies the member, and fences members with a stale epoch. */
final class StreamsAdmission {
  private StreamsAdmission() {}

  /**
   * Runs the checks that don't depend on group state.
   *
   * @throws RefusedException INVALID_REQUEST
   */
  static void validate(StreamsGroupHeartbeatRequest request) {
    MemberErrors.requireNotBlank(request.memberId(), "member");
    MemberErrors.requireNotBlank(request.groupId(), "group");
    MemberErrors.requireNotBlank(request.instanceId(), "instance");
    MemberErrors.requireNotBlank(request.rackId(), "rack");
    int epoch = request.memberEpoch();
    Tasks owned = owned(request);
    if (epoch == 0 && (request.rebalanceTimeoutMs() == -1 || owned == null || !owned.isEmpty())) {
      throw invalid("a joining member must give its rebalance timeout and empty lists of tasks");
    }
    if ((epoch == 0) == (request.topology() == null)) {
      throw invalid("a member must send its topology when it joins, and only then");
    }
    if (epoch == CurrentAssignment.STATIC_LEFT && request.instanceId() == null) {
      throw invalid("only a member with an instance id can leave temporarily");
    }
    if (epoch < CurrentAssignment.STATIC_LEFT) {
      throw invalid("invalid member epoch " + epoch);
    }
  }

  /** Returns the tasks that the member reports owning, or null if the request omits them. */
  static @Nullable Tasks owned(StreamsGroupHeartbeatRequest request) {
    List<TaskIds> active = request.activeTasks();
    List<TaskIds> standby = request.standbyTasks();
    List<TaskIds> warmup = request.warmupTasks();
    if (active != null && standby != null && warmup != null) {
      return Tasks.from(active, standby, warmup, TaskIds::subtopologyId, TaskIds::partitions);
    }
    if (active != null || standby != null || warmup != null) {
      throw invalid("a member must send all three lists of tasks, or none");
    }
    return null;
  }

  /**
   * Returns the member's state before the heartbeat. If it replaces a static member, the
   * replacement is recorded in {@code change}.
   */
  static StreamsMember admit(
      StreamsChange change,
      StreamsGroupHeartbeatRequest request,
      @Nullable Tasks owned,
      int maxSize) {
    if (request.memberEpoch() == 0) {
      return join(change, request, maxSize);
    }
    StreamsMember member = known(change.group(), request);
    if (request.memberEpoch() != member.epoch()
        && !hasLostResponse(member.current(), request.memberEpoch(), owned)) {
      throw MemberErrors.fencedEpoch(request.memberEpoch(), member.epoch());
    }
    return member;
  }

  static StreamsMember known(StreamsGroup group, StreamsGroupHeartbeatRequest request) {
    String instanceId = request.instanceId();
    if (instanceId != null) {
      MemberErrors.requireHolder(instanceId, group.staticMember(instanceId), request.memberId());
    }
    return group.requireMember(request.memberId());
  }

  private static StreamsMember join(
      StreamsChange change, StreamsGroupHeartbeatRequest request, int maxSize) {
    StreamsGroup group = change.group();
    String memberId = request.memberId();
    StreamsMember same = group.member(memberId);
    String holderId = group.staticMember(request.instanceId());
    if (holderId != null && !holderId.equals(memberId)) {
      StreamsMember holder = group.requireMember(holderId);
      if (holder.epoch() != CurrentAssignment.STATIC_LEFT || same != null) {
        throw MemberErrors.unreleasedInstance(String.valueOf(request.instanceId()), holderId);
      }
      return change.replace(holder, memberId);
    }
    if (same != null) {
      return same.epoch() == CurrentAssignment.STATIC_LEFT
          ? same.with(same.current().takenOver())
          : same;
    }
    if (group.members().size() >= maxSize) {
      throw MemberErrors.groupFull(group.groupId(), maxSize);
    }
    return StreamsMember.joining(memberId);
  }

  /** The previous epoch is accepted if the member owns no task outside its current assignment. */
  private static boolean hasLostResponse(CurrentTasks current, int epoch, @Nullable Tasks owned) {
    return epoch < current.epoch()
        && epoch == current.previousEpoch()
        && owned != null
        && owned.ids().stream()
            .allMatch(
                task ->
                    owned.isActive(task)
                        ? current.assigned().isActive(task)
                        : current.assigned().roleOf(task) != null);
  }
}
