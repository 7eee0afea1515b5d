package io.barnabas.broker.metrics;

import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Counts the connections of one listener on one shard. */
final class ConnectionCounts {
  /** Kafka's metrics.sample.window.ms. Rates cover the last one to two windows. */
  private static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(30);

  private static final double NS_IN_SECOND = 1e9;

  private record Mark(long atNs, long created, long closed) {}

  private long created;
  private long closed;
  private Mark older;
  private Mark newer;

  ConnectionCounts(long nowNs) {
    older = new Mark(nowNs - WINDOW_NS, 0, 0);
    newer = new Mark(nowNs, 0, 0);
  }

  void onCreated(long nowNs) {
    turn(nowNs);
    created++;
  }

  void onClosed(long nowNs) {
    turn(nowNs);
    closed++;
  }

  private void turn(long nowNs) {
    long windows = (nowNs - newer.atNs()) / WINDOW_NS;
    if (windows > 0) {
      long startNs = newer.atNs() + windows * WINDOW_NS;
      older = windows == 1 ? newer : new Mark(startNs - WINDOW_NS, created, closed);
      newer = new Mark(startNs, created, closed);
    }
  }

  /** Returns the values under Kafka's attribute names. */
  Map<String, Number> snapshot(long nowNs) {
    turn(nowNs);
    double seconds = (nowNs - older.atNs()) / NS_IN_SECOND;
    return Map.of(
        "connection-count",
        created - closed,
        "connection-creation-total",
        created,
        "connection-close-total",
        closed,
        "connection-creation-rate",
        (created - older.created()) / seconds,
        "connection-close-rate",
        (closed - older.closed()) / seconds);
  }
}
