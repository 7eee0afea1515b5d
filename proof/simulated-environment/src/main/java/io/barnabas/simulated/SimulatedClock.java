package io.barnabas.simulated;

import io.barnabas.environment.Clock;
import java.util.function.LongSupplier;

/** A process's view of virtual time. */
final class SimulatedClock implements Clock {
  /** 2026-01-01T00:00:00Z. */
  static final long START_MS = 1_767_225_600_000L;

  private final LongSupplier nowNs;
  private long aheadMs;

  SimulatedClock(LongSupplier nowNs) {
    this.nowNs = nowNs;
  }

  @Override
  public long wallMs() {
    return START_MS + aheadMs + nowNs.getAsLong() / 1_000_000;
  }

  @Override
  public long monotonicNs() {
    return nowNs.getAsLong();
  }

  void jump(long byMs) {
    aheadMs += byMs;
  }
}
