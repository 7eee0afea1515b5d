package io.barnabas.console.web;

import io.barnabas.http.Capacity;
import java.time.Duration;

/** Limits how many tasks run at once; the others wait in arrival order. Thread-safe. */
public final class WorkLimit {
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  private final String what;
  private final Capacity turns;

  WorkLimit(String what, int count) {
    this.what = what;
    turns = new Capacity(count);
  }

  /** A permit to run, which is released on close. */
  public interface Lease extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Waits for a lease.
   *
   * @throws BadRequestException if no lease is available within 30 seconds
   */
  public Lease acquire() {
    return turns
            .take(1, MAX_WAIT)
            .orElseThrow(
                () ->
                    new BadRequestException(
                        "the console is busy with other " + what + "; try again later"))
        ::run;
  }
}
