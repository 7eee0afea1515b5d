package io.barnabas.console.web;

import io.barnabas.http.Capacity;
import java.time.Duration;

/** Lets so many pieces of work run at once; the others wait in the order they came. Any thread. */
public final class WorkLimit {
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  private final String what;
  private final Capacity turns;

  WorkLimit(String what, int count) {
    this.what = what;
    turns = new Capacity(count);
  }

  /** The right to run, until it is closed. */
  public interface Lease extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Waits for a turn.
   *
   * @throws BadRequestException if none comes in half a minute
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
