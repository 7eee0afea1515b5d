package io.barnabas.coordinator.group.streams;

import static io.barnabas.coordinator.group.streams.task.TaskRole.ACTIVE;

import io.barnabas.coordinator.group.streams.CurrentTasks.State;
import io.barnabas.coordinator.group.streams.task.TaskId;
import io.barnabas.coordinator.group.streams.task.TaskRole;
import io.barnabas.coordinator.group.streams.task.Tasks;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Moves a member one step towards its target assignment, as in a consumer group. A task is never
 * active on two members, nor held by two members of one process, since they share its state
 * directory. A task that only changes role stays on its member, so its state stays open.
 *
 * @param owned the tasks that the member reports, or null if omitted
 * @param hasMoved whether the member rejoined from another process, whose other members may hold
 *     the same tasks (KAFKA-21306)
 */
record TaskReconciliation(
    StreamsChange change, StreamsMember member, @Nullable Tasks owned, boolean hasMoved) {
  CurrentTasks next() {
    CurrentTasks now = member.current();
    return switch (now.state()) {
      case STABLE ->
          now.epoch() == change.targetEpoch() && !hasMoved ? now : towardsTarget(now.epoch());
      case UNREVOKED_TASKS ->
          stillHas(now.pendingRevocation())
              ? now
              : towardsTarget(Math.min(now.epoch() + 1, change.targetEpoch()));
      case UNRELEASED_TASKS -> towardsTarget(now.epoch());
      case UNKNOWN -> fromUnknown();
    };
  }

  private CurrentTasks fromUnknown() {
    if (owned == null || !owned.isEmpty()) {
      throw new RefusedException(
          ErrorCode.FENCED_MEMBER_EPOCH,
          "the member's state is unknown; it must give up its tasks and rejoin");
    }
    return towardsTarget(change.targetEpoch());
  }

  private CurrentTasks towardsTarget(int epochWhileRevoking) {
    Tasks target = change.target(member.memberId());
    SortedMap<TaskId, TaskRole> kept = new TreeMap<>();
    SortedMap<TaskId, TaskRole> revoked = new TreeMap<>();
    member
        .current()
        .assigned()
        .roles()
        .forEach(
            (task, role) -> {
              TaskRole wanted = hasMoved && !isFree(task, role) ? null : target.roleOf(task);
              if (wanted == null || (role == ACTIVE && wanted != ACTIVE)) {
                revoked.put(task, role);
              }
              if (wanted != null) {
                kept.put(task, wanted == ACTIVE ? role : wanted);
              }
            });
    if (!revoked.isEmpty() && stillHas(new Tasks(revoked))) {
      return step(epochWhileRevoking, State.UNREVOKED_TASKS, new Tasks(kept), new Tasks(revoked));
    }
    target
        .roles()
        .forEach(
            (task, role) -> {
              if (kept.get(task) != role && isFree(task, role)) {
                kept.put(task, role);
              }
            });
    Tasks assigned = new Tasks(kept);
    return step(
        change.targetEpoch(),
        assigned.equals(target) ? State.STABLE : State.UNRELEASED_TASKS,
        assigned,
        Tasks.NONE);
  }

  private boolean isFree(TaskId task, TaskRole role) {
    return change.group().holdersOf(task).stream()
        .filter(id -> !id.equals(member.memberId()))
        .map(change::member)
        .filter(Objects::nonNull)
        .noneMatch(
            other ->
                (role == ACTIVE && other.current().holdsActive(task))
                    || other.metadata().processId().equals(member.metadata().processId()));
  }

  private CurrentTasks step(int epoch, State state, Tasks assigned, Tasks revoked) {
    CurrentTasks now = member.current();
    Map<TaskId, Integer> since = new HashMap<>();
    for (Tasks tasks : List.of(assigned, revoked)) {
      tasks.ids().stream()
          .filter(tasks::isActive)
          .forEach(
              task ->
                  since.put(
                      task,
                      now.assigned().isActive(task)
                          ? now.activeSince().getOrDefault(task, epoch)
                          : epoch));
    }
    return new CurrentTasks(epoch, now.epoch(), state, assigned, revoked, since);
  }

  /** A member that does not report its tasks is assumed to still own them. */
  private boolean stillHas(Tasks revoked) {
    return owned == null || owned.containsAny(revoked);
  }
}
