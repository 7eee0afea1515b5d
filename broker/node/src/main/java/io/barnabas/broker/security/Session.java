package io.barnabas.broker.security;

import io.barnabas.environment.Clock;
import io.barnabas.protocol.Principal;
import java.util.concurrent.TimeUnit;

/**
 * A login that has succeeded.
 *
 * @param lifetimeMs 0 for as long as the connection
 * @param endNs when it ends, by the monotonic clock
 */
record Session(String mechanism, Principal principal, long lifetimeMs, long endNs) {
  static Session begin(String mechanism, Principal principal, long lifetimeMs, Clock clock) {
    return new Session(
        mechanism,
        principal,
        lifetimeMs,
        clock.monotonicNs() + TimeUnit.MILLISECONDS.toNanos(lifetimeMs));
  }

  /** A token must not prolong what a password has begun. */
  boolean isOf(Principal other) {
    return principal.equals(other) && principal.isDelegate() == other.isDelegate();
  }

  boolean isOver(Clock clock) {
    return isLimited() && clock.monotonicNs() - endNs > 0;
  }

  /** Whether the client may log in again. */
  boolean isLimited() {
    return lifetimeMs > 0;
  }
}
