package io.barnabas.coordinator.group.member;

import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.environment.Timers.Timer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Has target assignments computed when their interval is over (KIP-1263). Soft state. */
public final class AssignmentTimers {
  private final CoordinatorContext context;
  private final Function<String, Decision<Void>> assignment;
  private final Map<String, Timer> waiting = new HashMap<>();

  /**
   * @param assignment decides for the group whose time has come
   */
  public AssignmentTimers(CoordinatorContext context, Function<String, Decision<Void>> assignment) {
    this.context = context;
    this.assignment = assignment;
  }

  /**
   * What is left of an interval.
   *
   * @param lastMs when the last target was computed; 0 when the next need not wait
   */
  public long waitMs(long lastMs, int intervalMs) {
    long sinceMs = context.clock().wallMs() - lastMs;
    // A clock that has been set back is no reason to wait longer.
    return lastMs == 0 || sinceMs < 0 ? 0 : Math.max(0, intervalMs - sinceMs);
  }

  /** Does nothing for a group that waits already. */
  public void schedule(String groupId, long waitMs) {
    waiting.computeIfAbsent(groupId, _ -> context.timers().schedule(waitMs, () -> onTime(groupId)));
  }

  public boolean isScheduled(String groupId) {
    return waiting.containsKey(groupId);
  }

  private void onTime(String groupId) {
    waiting.remove(groupId);
    context.decide(() -> assignment.apply(groupId));
  }

  public void cancelAll() {
    waiting.values().forEach(Timer::cancel);
    waiting.clear();
  }
}
