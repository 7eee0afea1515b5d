package io.barnabas.coordinator.group.member;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Timers;
import java.util.HashMap;
import java.util.Map;

/**
 * Removes members that have been silent, or slow, for too long. A heartbeat only moves a deadline:
 * its timer looks at it when it runs, and waits on if that is needed. Soft state, to be used on one
 * shard.
 */
public final class MemberTimers {
  /** What a member may be late with. */
  public enum Kind {
    /** Its heartbeat. */
    SESSION,
    /** Giving partitions up. */
    REBALANCE,
    /** Joining again, or asking for its assignment, as a member of the classic protocol. */
    NEXT_STEP
  }

  private record Key(String groupId, String memberId, Kind kind) {}

  private final Clock clock;
  private final Timers timers;
  private final Map<Key, Deadline> deadlines = new HashMap<>();

  public MemberTimers(Clock clock, Timers timers) {
    this.clock = clock;
    this.timers = timers;
  }

  /** Has the action run after a while, instead of whatever was to run for this. */
  public void restart(String groupId, String memberId, Kind kind, int afterMs, Runnable action) {
    Key key = new Key(groupId, memberId, kind);
    Runnable onDue =
        () -> {
          deadlines.remove(key);
          action.run();
        };
    deadlines.computeIfAbsent(key, _ -> new Deadline(clock, timers)).set(afterMs, onDue);
  }

  public boolean isRunning(String groupId, String memberId, Kind kind) {
    return deadlines.containsKey(new Key(groupId, memberId, kind));
  }

  public void cancel(String groupId, String memberId, Kind kind) {
    Deadline deadline = deadlines.remove(new Key(groupId, memberId, kind));
    if (deadline != null) {
      deadline.cancel();
    }
  }

  public void cancelAllOf(String groupId, String memberId) {
    for (Kind kind : Kind.values()) {
      cancel(groupId, memberId, kind);
    }
  }

  public void cancelAll() {
    deadlines.values().forEach(Deadline::cancel);
    deadlines.clear();
  }
}
