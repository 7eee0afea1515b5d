package io.barnabas.observability.guard;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Counts the failed logins of the current minute, to limit password guessing. */
public final class FailedLogins {
  private static final int MAX_OF_ONE = 10;
  private static final int MAX_OF_ALL = 100;

  /**
   * Bounds the map for callers that check only {@link #areTooManyOf} and ignore the global limit.
   */
  private static final int MAX_ADDRESSES = 10_000;

  private final InstantSource clock;
  private final Map<String, Integer> byAddress = new HashMap<>();
  private int all;
  private long minute;

  public FailedLogins(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Whether logins from this address are blocked until the next minute, by its own limit or the
   * global limit.
   */
  public synchronized boolean areTooMany(String address) {
    return areTooManyOf(address) || all >= MAX_OF_ALL;
  }

  /** Whether this address has reached its own limit, ignoring the global limit. */
  public synchronized boolean areTooManyOf(String address) {
    long now = TimeUnit.MILLISECONDS.toMinutes(clock.millis());
    if (now != minute) {
      minute = now;
      all = 0;
      byAddress.clear();
    }
    return byAddress.getOrDefault(address, 0) >= MAX_OF_ONE;
  }

  public synchronized void failed(String address) {
    all++;
    if (byAddress.size() < MAX_ADDRESSES || byAddress.containsKey(address)) {
      byAddress.merge(address, 1, Integer::sum);
    }
  }
}
