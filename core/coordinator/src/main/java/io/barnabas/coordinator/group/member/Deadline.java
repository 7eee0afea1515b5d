package io.barnabas.coordinator.group.member;

import io.barnabas.environment.Clock;
import io.barnabas.environment.DeadlineTimer;
import io.barnabas.environment.Timers;
import org.jspecify.annotations.Nullable;

/**
 * A deadline that runs an action unless postponed or cancelled. Postponing, which every heartbeat
 * does, schedules no new timer: the existing timer rechecks the deadline when it fires.
 */
public final class Deadline {
  private final DeadlineTimer timer;
  private @Nullable Runnable onDue;
  private long dueNs;

  public Deadline(Clock clock, Timers timers) {
    timer = new DeadlineTimer(clock, timers, this::fired);
  }

  /** Replaces any previous deadline and action. */
  public void set(long delayMs, Runnable action) {
    onDue = action;
    dueNs = timer.after(delayMs);
    timer.watch(dueNs);
  }

  /** Restarts the deadline with the same action, if an action is set. */
  public void putOff(long delayMs) {
    if (onDue != null) {
      set(delayMs, onDue);
    }
  }

  public void cancel() {
    onDue = null;
    timer.cancel();
  }

  private long fired(long nowNs) {
    Runnable action = onDue;
    if (action != null && nowNs >= dueNs) {
      onDue = null;
      action.run();
    }
    return onDue == null ? DeadlineTimer.NONE : dueNs;
  }
}
