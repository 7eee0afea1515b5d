package io.barnabas.mirrorsource;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MirrorBackoffTest {
  private long nowMs;
  private final MirrorBackoff setbacks = new MirrorBackoff(() -> nowMs);

  private long awaitDue() {
    long startMs = nowMs;
    while (!setbacks.isDue()) {
      nowMs++;
    }
    return nowMs - startMs;
  }

  @Test
  void theBackOffDoublesUpToASecondAndEndsWithTheProblem() {
    for (long pauseMs : new long[] {25, 50, 100, 200, 400, 800, 1_000, 1_000}) {
      setbacks.retry("down");
      assertThat(awaitDue()).isEqualTo(pauseMs);
    }
    setbacks.clearProblem();
    setbacks.retry("down");
    assertThat(awaitDue()).isEqualTo(25);
  }

  @Test
  void aProblemIsReportedOnceErrorsHaveLastedForTheGraceTime() {
    setbacks.noteStall("stalled");
    setbacks.note("first");
    nowMs += MirrorBackoff.GRACE_MS - 1;
    setbacks.note("second");
    assertThat(setbacks.problem()).isEqualTo("stalled");
    nowMs++;
    assertThat(setbacks.problem()).isEqualTo("second");
  }

  @Test
  void aFailureStaysConfirmedUntilItIsCleared() {
    setbacks.fail("diverged", false);
    assertThat(setbacks.isConfirmed()).isFalse();
    setbacks.fail("diverged", true);
    setbacks.fail("diverged", false);
    assertThat(setbacks.isConfirmed()).isTrue();

    setbacks.clearFailure();

    assertThat(setbacks.isConfirmed()).isFalse();
    assertThat(setbacks.failure()).isEmpty();
  }
}
