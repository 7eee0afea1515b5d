package io.barnabas.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses simulated wall-clock and CPU time. */
class WorkerLoadTest {
  /** The measurement window, rounded up to a multiple of the watchdog's period. */
  private static final long STEP_NS = 16_000_000;

  private long nowNs = 1_000_000_000;
  private long cpuNs;
  private final WorkerLoad load = new WorkerLoad(63, () -> cpuNs);

  /** Simulates one window in which up to {@code cores} cores can be busy. */
  private void pass(double cores) {
    if (cores < 1) {
      load.onFirstWorker(nowNs);
    }
    nowNs += STEP_NS;
    cpuNs += (long) (Math.min(cores, load.width()) * STEP_NS);
    load.measure(nowNs, 0, false);
  }

  private void pass(int windows, double cores) {
    for (int i = 0; i < windows; i++) {
      pass(cores);
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.01, 0.4, 0.8})
  void oneWorkerIsEnoughUntilItIsFull(double cores) {
    pass(50, cores);
    assertThat(load.width()).isOne();
  }

  @Test
  void aFloodGetsAllWorkersWithinFiveWindows() {
    pass(5, 64);
    assertThat(load.width()).isEqualTo(63);
  }

  @Test
  void aFloodGetsAllWorkersThoughAFifthOfTheirTimeIsStolen() {
    for (int i = 0; i < 25; i++) {
      nowNs += STEP_NS;
      cpuNs += (long) (0.8 * load.width() * STEP_NS);
      load.measure(nowNs, 0, false);
    }
    assertThat(load.width()).isEqualTo(63);
  }

  @Test
  void workersThatFindNoCoreDoNotCallForMore() {
    pass(50, 2);
    assertThat(load.width()).isEqualTo(4);
  }

  @Test
  void workersLeaveWithTheLoad() {
    pass(5, 64);
    pass(8);
    assertThat(load.width()).isEqualTo(13);
    pass(0.3);
    assertThat(load.width()).isOne();
  }

  @Test
  void aFloodThatHasEndedUnmeasuredIsForgotten() {
    pass(5, 64);
    load.onFirstWorker(nowNs + WorkerLoad.VALID_NS);
    assertThat(load.width()).isEqualTo(63);
    load.onFirstWorker(nowNs + WorkerLoad.VALID_NS + 1);
    assertThat(load.width()).isOne();
  }

  @Test
  void stalledWorkersAreReplaced() {
    load.measure(nowNs, 2, false);
    assertThat(load.width()).isEqualTo(3);
    load.measure(nowNs + 1, 0, false);
    assertThat(load.width()).isOne();
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.4, 0.5, 0.6})
  void waitingShardsGetAllWorkersThoughMuchOfTheirTimeIsStolen(double stolen) {
    for (int i = 0; i < 20; i++) {
      passWithBacklog((1 - stolen) * load.width());
    }
    assertThat(load.width()).isEqualTo(63);
  }

  @Test
  void waitingShardsAddFewWorkersIfNoCoreIsFree() {
    for (int i = 0; i < 50; i++) {
      passWithBacklog(Math.min(2, load.width()));
    }
    assertThat(load.width()).isEqualTo(8);
  }

  @Test
  void aBriefWaitAddsNoWorker() {
    for (int i = 0; i < 50; i++) {
      load.measure(nowNs + 1, 0, false);
      passWithBacklog(0.6 * load.width());
    }
    assertThat(load.width()).isEqualTo(2);
  }

  private void passWithBacklog(double busyCores) {
    nowNs += STEP_NS;
    cpuNs += (long) (busyCores * STEP_NS);
    load.measure(nowNs, 0, true);
  }

  @Test
  void busyWorkersThatGetHardlyAnyCpuAreStarvedUntilTheyPause() {
    for (int i = 0; i < 2; i++) {
      nowNs += STEP_NS;
      cpuNs += STEP_NS / 20;
      load.measure(nowNs, 0, true);
    }
    assertThat(load.isStarved()).isTrue();

    pass(0.05);
    assertThat(load.isStarved()).isFalse();
  }
}
