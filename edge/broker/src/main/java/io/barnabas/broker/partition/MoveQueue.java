package io.barnabas.broker.partition;

import io.barnabas.replication.FutureReplica;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** The moves of one shard's logs: one at a time copies, in the order in which they were wanted. */
final class MoveQueue {
  private final ArrayDeque<FutureReplica> waiting = new ArrayDeque<>();
  private @Nullable FutureReplica active;

  void add(FutureReplica move) {
    waiting.add(move);
    startNext();
  }

  /** A move has ended, or is not wanted any more. */
  void remove(FutureReplica move) {
    waiting.remove(move);
    if (active == move) {
      active = null;
      startNext();
    }
  }

  private void startNext() {
    if (active == null) {
      active = waiting.poll();
      if (active != null) {
        active.start();
      }
    }
  }
}
