package io.barnabas.environment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Rates are in MB/s. While write-back waits, the device has moved 60. */
class WriteBacklogTest {
  private static final long STEP_NS = 100_000_000;
  private static final long STEP_BYTES = 100_000;

  private final WriteBacklog backlog = new WriteBacklog();
  private long nowNs;

  WriteBacklogTest() {
    backlog.noteJournal(1 << 20);
    secondsOfOverload(0);
  }

  /** Returns how long logs have kept writing twice. */
  private double secondsOfOverload(int uploaded) {
    long startNs = nowNs;
    while (backlog.partsWritingOnce() == 0) {
      backlog.noteCommit(30 * STEP_BYTES);
      backlog.count(DiskUse.JOURNAL, 30 * STEP_BYTES);
      backlog.count(DiskUse.WRITE_BACK, 30 * STEP_BYTES);
      backlog.count(DiskUse.UPLOAD, uploaded * STEP_BYTES);
      backlog.advance(nowNs += STEP_NS, true);
    }
    return (nowNs - startNs) / 1e9;
  }

  /** Returns how long all logs have kept writing once. */
  private double secondsOfWritingOnce(int appended, int uploaded) {
    long startNs = nowNs;
    for (int parts = backlog.partsWritingOnce(); backlog.partsWritingOnce() == parts; ) {
      backlog.count(DiskUse.APPEND, appended * STEP_BYTES);
      backlog.count(DiskUse.UPLOAD, uploaded * STEP_BYTES);
      backlog.advance(nowNs += STEP_NS, false);
    }
    return (nowNs - startNs) / 1e9;
  }

  @Test
  void aGainIsKeptForAMinute() {
    assertThat(secondsOfWritingOnce(45, 0)).isBetween(60.0, 63.0);
  }

  @Test
  void withoutAGainTheReturnBeginsWithinSeconds() {
    assertThat(secondsOfWritingOnce(30, 0)).isLessThan(10);
    assertThat(backlog.partsWritingOnce()).isPositive();
  }

  @Test
  void aLossIsRepeatedEverMoreRarely() {
    for (double pause : new double[] {3, 6, 12, 24, 48, 48}) {
      assertThat(secondsOfWritingOnce(20, 0)).isEqualTo(3);
      assertThat(secondsOfOverload(0)).isBetween(pause, pause + 1);
    }
  }

  @Test
  void steadyUploadsHideNoLoss() {
    secondsOfWritingOnce(20, 0);
    secondsOfOverload(15);

    assertThat(secondsOfWritingOnce(20, 15)).isEqualTo(3);
    assertThat(backlog.partsWritingOnce()).isZero();
  }

  @Test
  void theShareOfNewUploadsIsNoLoss() {
    secondsOfWritingOnce(20, 30);

    assertThat(backlog.partsWritingOnce()).isPositive();
  }
}
