package io.barnabas.network;

import io.barnabas.environment.task.Defects;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Gives one shard its turns: never two at a time, and always one that begins after a signal. The
 * changes of state also order one turn's writes before the next turn's reads. Any thread.
 */
final class ShardTurns {
  /** As a deadline: the shard has work left. */
  static final long AT_ONCE = 0;

  /** As a deadline: the shard has no timer. */
  static final long NEVER = Long.MAX_VALUE;

  /** What a shard does in a turn. */
  interface Body {
    /** Returns when the next turn is due without a signal, in {@link ShardScheduler#nowNs}. */
    long takeTurn(long beganNs);
  }

  private enum State {
    IDLE,
    RUNNING,
    /** In the queue, or to be put there when the current turn ends. */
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
   * Asks for a turn. A caller that is no worker has to call {@link ShardScheduler#wake} afterwards.
   */
  void signal() {
    if (state.get() != State.SIGNALLED && state.getAndSet(State.SIGNALLED) == State.IDLE) {
      runnable.add(this);
    }
  }

  /** Called by the worker that has taken this from the queue. */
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
