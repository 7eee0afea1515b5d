package io.barnabas.network;

import io.barnabas.environment.Defects;
import java.util.ArrayDeque;

/**
 * Connections that have something to do when the loop has worked through its events and tasks: what
 * was answered in one turn of the loop leaves in one write a connection. One shard.
 */
final class TurnEnd {
  private final NettyShard shard;
  private final ArrayDeque<Member> connections = new ArrayDeque<>();

  TurnEnd(NettyShard shard) {
    this.shard = shard;
  }

  /** A connection that is told of the end of a turn. */
  interface Member {
    void endTurn();
  }

  /** Calls {@link Member#endTurn} once; a connection is added once until it is called. */
  void add(Member connection) {
    if (connections.isEmpty()) {
      shard.executeAtTurnEnd(this::run);
    }
    connections.add(connection);
  }

  private void run() {
    // Those that are added meanwhile have a run of their own coming when they find the queue empty,
    // and are done in this one when they do not.
    for (Member next = connections.poll(); next != null; next = connections.poll()) {
      try {
        next.endTurn();
      } catch (Throwable e) {
        // A member left in the queue would keep every later run from being scheduled.
        Defects.report(e);
      }
    }
  }
}
