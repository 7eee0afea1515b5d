package io.barnabas.network;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/** Counts open connections and throttles new ones. Confined to the accepting shard. */
final class ConnectionCount {
  private static final long SECOND_NS = 1_000_000_000;

  private final Map<InetAddress, Integer> byIp = new HashMap<>();
  private int open;
  private long windowStartNs;
  private int inWindow;

  int open() {
    return open;
  }

  int openFrom(InetAddress address) {
    return byIp.getOrDefault(address, 0);
  }

  void add(InetAddress address) {
    open++;
    byIp.merge(address, 1, Integer::sum);
  }

  void remove(InetAddress address) {
    open--;
    byIp.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
  }

  void recordCreation(long nowNs) {
    if (inWindow == 0 || nowNs - windowStartNs >= SECOND_NS) {
      windowStartNs = nowNs;
      inWindow = 0;
    }
    inWindow++;
  }

  /** How long the next connection has to wait. As in Kafka, never more than a second. */
  long throttleNs(int maxPerSecond, long nowNs) {
    return inWindow < Math.max(1, maxPerSecond)
        ? 0
        : Math.max(0, windowStartNs + SECOND_NS - nowNs);
  }
}
