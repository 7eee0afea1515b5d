package io.barnabas.observability.guard;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Counts wrong passwords of the current minute, so that nobody can try them by the thousand. */
public final class FailedLogins {
  private static final int MAX_OF_ONE = 10;
  private static final int MAX_OF_ALL = 100;

  /** Only a caller that goes by {@link #areTooManyOf} alone gets this far. */
  private static final int MAX_ADDRESSES = 10_000;

  private final InstantSource clock;
  private final Map<String, Integer> byAddress = new HashMap<>();
  private int all;
  private long minute;

  public FailedLogins(InstantSource clock) {
    this.clock = clock;
  }

  /** Whether somebody at this address has to wait for the next minute. */
  public synchronized boolean areTooMany(String address) {
    return areTooManyOf(address) || all >= MAX_OF_ALL;
  }

  /** The same by its own failures alone. */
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
