package io.barnabas.coordinator.group.member;

import io.barnabas.environment.Clock;
import io.barnabas.environment.DeadlineTimer;
import io.barnabas.environment.Internal;
import io.barnabas.environment.Timers;
import org.jspecify.annotations.Nullable;

/**
 * A moment at which something is done, unless it is put off or given up before. Putting it off, as
 * every heartbeat does, costs no timer: the one that runs looks again when it fires.
 */
@Internal
public final class Deadline {
  private final DeadlineTimer timer;
  private @Nullable Runnable onDue;
  private long dueNs;

  public Deadline(Clock clock, Timers timers) {
    timer = new DeadlineTimer(clock, timers, this::fired);
  }

  /** Takes the place of what was set before. */
  public void set(long delayMs, Runnable action) {
    onDue = action;
    dueNs = timer.after(delayMs);
    timer.watch(dueNs);
  }

  /** Sets it anew for the same action, if there is one. */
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
