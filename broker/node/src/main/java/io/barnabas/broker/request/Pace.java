package io.barnabas.broker.request;

import io.barnabas.broker.metrics.ShardMetrics;
import io.barnabas.environment.Connection;
import io.barnabas.environment.Exchange;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Holds back the requests of a connection whose client is above its quota, until it has waited. To
 * be used on the connection's shard.
 */
final class Pace {
  private final Connection connection;
  private final Consumer<Exchange> next;
  private final ShardMetrics metrics;
  private final Queue<Exchange> held = new ArrayDeque<>();
  private long goesOnNs;
  private boolean isPaused;
  private boolean isClosed;

  /**
   * @param next takes the requests, each in its turn
   */
  Pace(Connection connection, Consumer<Exchange> next, ShardMetrics metrics) {
    this.metrics = metrics;
    this.connection = connection;
    this.next = next;
  }

  void onFrame(Exchange exchange) {
    if (isPaused) {
      held.add(exchange);
      metrics.onQueued(1);
    } else {
      next.accept(exchange);
    }
  }

  /** Takes no more requests for a while, which counts from now. */
  void pause(int durationMs) {
    if (durationMs <= 0 || isClosed) {
      return;
    }
    long untilNs = connection.shard().clock().monotonicNs() + durationMs * 1_000_000L;
    goesOnNs = isPaused ? Math.max(goesOnNs, untilNs) : untilNs;
    if (!isPaused) {
      isPaused = true;
      connection.shard().timers().schedule(durationMs, this::goOn);
    }
  }

  private void goOn() {
    long remainingNs = goesOnNs - connection.shard().clock().monotonicNs();
    if (remainingNs > 0 && !isClosed) {
      connection.shard().timers().schedule(remainingNs / 1_000_000 + 1, this::goOn);
      return;
    }
    isPaused = false;
    while (!isPaused && !held.isEmpty()) {
      metrics.onQueued(-1);
      next.accept(held.remove());
    }
  }

  void onClosed() {
    isClosed = true;
    metrics.onQueued(-held.size());
    held.forEach(Exchange::complete);
    held.clear();
  }
}
