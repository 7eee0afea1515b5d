package io.barnabas.coordinator.group.streams;

import io.barnabas.coordinator.group.consumer.CurrentAssignment;
import io.barnabas.coordinator.group.streams.task.TaskId;
import io.barnabas.coordinator.group.streams.task.Tasks;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A member's assigned tasks and its tasks pending revocation. Immutable.
 *
 * @param previousEpoch still accepted in heartbeats, in case the response with the new epoch was
 *     lost
 * @param activeSince the assignment epoch of each active task, including tasks pending revocation
 */
record CurrentTasks(
    int epoch,
    int previousEpoch,
    State state,
    Tasks assigned,
    Tasks pendingRevocation,
    Map<TaskId, Integer> activeSince) {
  static final CurrentTasks JOINING =
      new CurrentTasks(0, 0, State.STABLE, Tasks.NONE, Tasks.NONE, Map.of());
  static final CurrentTasks GONE =
      new CurrentTasks(-1, -1, State.STABLE, Tasks.NONE, Tasks.NONE, Map.of());

  /** Like {@code MemberState} in consumer groups, with the state codes of streams groups. */
  enum State {
    STABLE(1),
    UNREVOKED_TASKS(2),
    UNRELEASED_TASKS(3),
    UNKNOWN(127);

    final byte code;

    State(int code) {
      this.code = (byte) code;
    }

    static State of(byte code) {
      return Arrays.stream(values()).filter(it -> it.code == code).findFirst().orElse(UNKNOWN);
    }
  }

  boolean isReconciledTo(int targetEpoch) {
    return state == State.STABLE && epoch == targetEpoch;
  }

  boolean holdsActive(TaskId task) {
    return assigned.isActive(task) || pendingRevocation.isActive(task);
  }

  /** Returns the tasks held in any role, including those pending revocation. */
  Set<TaskId> held() {
    Set<TaskId> held = new HashSet<>(assigned.ids());
    held.addAll(pendingRevocation.ids());
    return held;
  }

  /**
   * Returns the state of a static member that has left. Its tasks stay reserved for its
   * replacement.
   */
  CurrentTasks awaitingReturn() {
    Map<TaskId, Integer> sinceEver =
        assigned.ids().stream()
            .filter(assigned::isActive)
            .collect(Collectors.toMap(task -> task, _ -> 0));
    return new CurrentTasks(
        CurrentAssignment.STATIC_LEFT, previousEpoch, state, assigned, Tasks.NONE, sinceEver);
  }

  CurrentTasks takenOver() {
    return new CurrentTasks(0, 0, state, assigned, pendingRevocation, activeSince);
  }
}
