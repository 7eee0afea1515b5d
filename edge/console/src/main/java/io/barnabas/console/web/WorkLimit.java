package io.barnabas.console.web;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Lets so many pieces of work run at once; the others wait in the order they came. Any thread. */
public final class WorkLimit {
  private static final int MAX_WAIT_SECONDS = 30;

  private final String what;
  private final Semaphore permits;

  WorkLimit(String what, int count) {
    this.what = what;
    permits = new Semaphore(count, true);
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
    try {
      if (permits.tryAcquire(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
        return permits::release;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new BadRequestException("the console is busy with other " + what + "; try again later");
  }
}
