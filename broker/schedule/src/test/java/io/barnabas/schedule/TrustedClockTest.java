package io.barnabas.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Clock;
import org.junit.jupiter.api.Test;

class TrustedClockTest implements Clock {
  private long elapsedMs;
  private long suspendedMs = 7_000;
  private long originMs = 1_000_000_000;
  private final TrustedClock clock = new TrustedClock(this);

  @Override
  public long wallMs() {
    return originMs + elapsedMs;
  }

  @Override
  public long monotonicNs() {
    return elapsedMs * 1_000_000;
  }

  private long errorAfter(long jumpMs, long waitMs) {
    originMs += jumpMs;
    clock.read();
    elapsedMs += waitMs;
    return clock.read().nowMs() - elapsedMs - 1_000_000_000;
  }

  @Test
  void aLargeJumpAheadIsNeverBelieved() {
    assertThat(errorAfter(3_600_000, 86_400_000)).isZero();
    assertThat(clock.problem()).contains("3600 s");
    assertThat(errorAfter(-3_600_000, 0)).isZero();
    assertThat(clock.problem()).isEmpty();
  }

  @Test
  void aSmallCorrectionIsBelievedOnceItHasLasted() {
    assertThat(errorAfter(5_000, 599_000)).isZero();
    assertThat(errorAfter(0, 2_000)).isEqualTo(5_000);
  }

  @Test
  void aJumpBackIsFollowedAndSoIsItsRepair() {
    assertThat(errorAfter(-3_600_000, 1)).isEqualTo(-3_600_000);
    assertThat(errorAfter(3_600_000, 1)).isZero();
  }

  @Override
  public long suspendedMs() {
    return suspendedMs;
  }

  @Test
  void sleepCountsForTimesAndForDelays() {
    long origin = clock.read().originMs();
    suspendedMs += 3_599_990;
    assertThat(errorAfter(3_600_000, 0)).isEqualTo(3_600_000);
    assertThat(clock.read().originMs()).isEqualTo(origin);
    assertThat(errorAfter(3_600_000, 0)).isEqualTo(3_600_000);
  }
}
