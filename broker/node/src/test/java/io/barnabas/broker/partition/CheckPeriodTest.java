package io.barnabas.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckPeriodTest {
  private static final long TIMEOUT_MS = 10_000;

  /**
   * The expected values are those in the manual. Detection takes one extra check if the previous
   * check saw a write complete.
   */
  @ParameterizedTest
  @CsvSource({"0, 1, 11", "19999, 1, 11", "20000, 2, 14", "50000, 5, 20", "100000, 10, 30"})
  void morePartitionsDelayTheNoticeOfAHungDiskAndNeverHastenIt(
      long partitions, long periodSeconds, long latestSeconds) {
    CheckPeriod period = CheckPeriod.of(partitions);
    long checks = period.checksFor(TIMEOUT_MS);

    assertThat(period.ms()).isEqualTo(1_000 * periodSeconds);
    assertThat((checks - 1) * period.ms()).isGreaterThanOrEqualTo(TIMEOUT_MS - 1_000);
    assertThat((checks + 1) * period.ms()).isEqualTo(1_000 * latestSeconds);
  }
}
