package io.barnabas.coordinator.group.member;

import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.environment.Timers.Timer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Triggers a group's target assignment when its assignment interval has elapsed (KIP-1263). The
 * timers are not persisted.
 */
public final class AssignmentTimers {
  private final CoordinatorContext context;
  private final Function<String, Decision<Void>> assignment;
  private final Map<String, Timer> waiting = new HashMap<>();

  /**
   * @param assignment computes the assignment of the group whose timer fired
   */
  public AssignmentTimers(CoordinatorContext context, Function<String, Decision<Void>> assignment) {
    this.context = context;
    this.assignment = assignment;
  }

  /**
   * Returns the time left in the assignment interval.
   *
   * @param lastMs when the last target assignment was computed, or 0 to skip the wait
   */
  public long waitMs(long lastMs, int intervalMs) {
    long sinceMs = context.clock().wallMs() - lastMs;
    // Don't wait if the clock has been set back.
    return lastMs == 0 || sinceMs < 0 ? 0 : Math.max(0, intervalMs - sinceMs);
  }

  /** Does nothing if the group already has a timer. */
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
