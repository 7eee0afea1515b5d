package io.barnabas.observability.login;

import io.barnabas.observability.guard.FailedLogins;
import java.time.InstantSource;

/**
 * Counts wrong passwords of the current minute.
 *
 * @deprecated the server uses {@link FailedLogins}
 */
@Deprecated
public final class Attempts {
  private final FailedLogins failures;

  public Attempts(InstantSource clock) {
    this.failures = new FailedLogins(clock);
  }

  /** Whether somebody at this address has to wait for the next minute. */
  public synchronized boolean areTooMany(String address) {
    return failures.areTooMany(address);
  }

  /** The same by its own failures alone. */
  public synchronized boolean areTooManyOf(String address) {
    return failures.areTooManyOf(address);
  }

  public synchronized void failed(String address) {
    failures.failed(address);
  }
}
