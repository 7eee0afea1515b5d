package io.barnabas.quorum;

import io.barnabas.environment.Clock;
import org.apache.kafka.common.utils.Time;

/**
 * Tells the Raft library the time. It measures its time-outs by the wall clock, so this one never
 * jumps: it begins with the wall clock and goes on steadily.
 */
final class MonotonicTime implements Time {
  private static final long NS_PER_MS = 1_000_000;

  private final Clock clock;
  private final long startWallMs;
  private final long startNs;

  MonotonicTime(Clock clock) {
    this.clock = clock;
    this.startWallMs = clock.wallMs();
    this.startNs = clock.monotonicNs();
  }

  @Override
  public long milliseconds() {
    return startWallMs + (clock.monotonicNs() - startNs) / NS_PER_MS;
  }

  @Override
  public long nanoseconds() {
    return clock.monotonicNs();
  }

  @Override
  public void sleep(long ms) {
    throw new IllegalStateException("The Raft library is not to sleep");
  }
}
