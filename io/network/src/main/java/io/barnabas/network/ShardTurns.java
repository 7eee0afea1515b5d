package io.barnabas.network;

import io.barnabas.environment.Defects;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Schedules the turns of one shard. Turns never overlap, and every signal is followed by a new
 * turn. The state transitions also make one turn's writes visible to the next turn. Thread-safe.
 */
final class ShardTurns {
  /** The deadline of a shard that has work left. */
  static final long AT_ONCE = 0;

  /** The deadline of a shard that has no timer. */
  static final long NEVER = Long.MAX_VALUE;

  /** What a shard does in a turn. */
  interface Body {
    /**
     * Runs one turn. Returns when the next turn is due if no signal arrives, on the clock of {@link
     * ShardScheduler#nowNs}.
     */
    long takeTurn(long beganNs);
  }

  private enum State {
    IDLE,
    RUNNING,
    /** The shard is in the run queue, or will be queued when its current turn ends. */
    SIGNALLED
  }

  private final int index;
  private final Body body;
  private final ShardDeadlines deadlines;
  private final Queue<ShardTurns> runnable;
  private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);

  ShardTurns(int index, Body body, ShardDeadlines deadlines, Queue<ShardTurns> runnable) {
    this.index = index;
    this.body = body;
    this.deadlines = deadlines;
    this.runnable = runnable;
  }

  /**
   * Requests a turn. Unless the caller is a worker thread, it must then call {@link
   * ShardScheduler#wake}.
   */
  void signal() {
    if (state.get() != State.SIGNALLED && state.getAndSet(State.SIGNALLED) == State.IDLE) {
      runnable.add(this);
    }
  }

  /** Runs one turn. Called by the worker that took this shard from the run queue. */
  void take(long nowNs) {
    state.set(State.RUNNING);
    long dueNs;
    try {
      dueNs = body.takeTurn(nowNs);
    } catch (Throwable e) {
      Defects.report(e);
      dueNs = AT_ONCE;
    }
    deadlines.set(index, dueNs == AT_ONCE ? NEVER : dueNs);
    if (dueNs == AT_ONCE || !state.compareAndSet(State.RUNNING, State.IDLE)) {
      state.set(State.SIGNALLED);
      runnable.add(this);
    }
  }
}
