package io.barnabas.cli.performance;

import io.barnabas.client.ClientException;

/** Keeps a sender from sending more than so many records a second, on average. */
public final class Pace {
  private static final long NS_PER_SECOND = 1_000_000_000;

  private final double perSecond;
  private final long startNs = System.nanoTime();

  /**
   * @param perSecond less than 0 for as many as there may be
   */
  public Pace(double perSecond) {
    this.perSecond = perSecond;
  }

  /** Waits until it is time for the record of this number, from 0. */
  public void await(long number) {
    if (perSecond < 0) {
      return;
    }
    if (perSecond == 0) {
      throw new ClientException("a throughput of 0 sends nothing; use -1 for no limit");
    }
    long dueNs = startNs + (long) (number / perSecond * NS_PER_SECOND);
    long leftMs = (dueNs - System.nanoTime()) / 1_000_000;
    if (leftMs > 0) {
      try {
        Thread.sleep(leftMs);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new ClientException("interrupted", e);
      }
    }
  }
}
