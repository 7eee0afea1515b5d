package io.barnabas.broker.request;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import java.util.ArrayDeque;
import java.util.Queue;

/** Handles requests one at a time, in arrival order. Confined to one shard. */
final class SerialRequestQueue {
  /**
   * After this time the next request starts anyway, so that a stuck coordinator or disk does not
   * block the queue.
   */
  private static final long LONGEST_TURN_MS = 1_000;

  private final Shard shard;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private boolean isTaken;

  SerialRequestQueue(Shard shard) {
    this.shard = shard;
  }

  void add(Call<?> call, Runnable handling) {
    call.metrics().onQueued(1);
    waiting.add(() -> take(call, handling));
    if (!isTaken) {
      passOn();
    }
  }

  private void take(Call<?> call, Runnable handling) {
    call.metrics().onQueued(-1);
    Timer overdue = shard.timers().schedule(LONGEST_TURN_MS, this::passOn);
    call.onEnd(
        () -> {
          if (overdue.cancel()) {
            shard.execute(this::passOn);
          }
        });
    handling.run();
  }

  private void passOn() {
    Runnable next = waiting.poll();
    isTaken = next != null;
    if (next != null) {
      next.run();
    }
  }
}
