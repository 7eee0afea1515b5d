package io.barnabas.observability.guard;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Counts the failed logins of the current minute, to limit password guessing. A client is a user at
 * an address, because behind a proxy or a NAT all users have one address.
 */
public final class FailedLogins {
  private static final int MAX_OF_CLIENT = 10;
  private static final int MAX_OF_ADDRESS = 50;
  private static final int MAX_OF_ALL = 100;

  /** Bounds the map for callers that ignore the global limit. */
  private static final int MAX_COUNTS = 20_000;

  private final InstantSource clock;

  /** By address, and by client. */
  private final Map<String, Integer> counts = new HashMap<>();

  private int all;
  private long minute;

  public FailedLogins(InstantSource clock) {
    this.clock = clock;
  }

  /** Whether any limit blocks the client until the next minute. */
  public synchronized boolean areTooMany(String address, String client) {
    return areTooManyFrom(address, client) || all >= MAX_OF_ALL;
  }

  /** Whether the client or its address has reached its limit. */
  public synchronized boolean areTooManyFrom(String address, String client) {
    return areTooManyOf(client) || counts.getOrDefault(address, 0) >= MAX_OF_ADDRESS;
  }

  /** Whether the client has reached its own limit. */
  public synchronized boolean areTooManyOf(String client) {
    long now = TimeUnit.MILLISECONDS.toMinutes(clock.millis());
    if (now != minute) {
      minute = now;
      all = 0;
      counts.clear();
    }
    return counts.getOrDefault(client, 0) >= MAX_OF_CLIENT;
  }

  public synchronized void failed(String address, String client) {
    all += counts.getOrDefault(address, 0) < MAX_OF_ADDRESS ? 1 : 0;
    count(address);
    count(client);
  }

  private void count(String key) {
    if (counts.size() < MAX_COUNTS || counts.containsKey(key)) {
      counts.merge(key, 1, Integer::sum);
    }
  }
}
