package io.barnabas.environment.real;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FillAllowanceTest {
  private static final long MS = 1_000_000;

  /** The share of a minute's writes, one in each millisecond, that go through the page cache. */
  private static double cachedShare(long costNs) {
    FillAllowance allowance = new FillAllowance(2, 0);
    int cached = 0;
    for (long nowNs = 0; nowNs < 60_000 * MS; nowNs += MS) {
      if (allowance.allows(nowNs)) {
        allowance.charge(costNs);
        cached++;
      }
    }
    return cached / 60_000.0;
  }

  @Test
  void cheapPagesTakeEveryWrite() {
    assertThat(cachedShare(MS / 4)).isEqualTo(1);
  }

  @Test
  void costlyPagesTakeASixthOfTheCoresAndABurst() {
    assertThat(cachedShare(MS)).isBetween(0.36, 0.39);
  }

  @Test
  void oneSlowWriteIsSoonForgotten() {
    FillAllowance allowance = new FillAllowance(2, 0);
    allowance.charge(600_000 * MS);

    assertThat(allowance.allows(0)).isFalse();
    assertThat(allowance.allows(4_000 * MS)).isTrue();
  }
}
