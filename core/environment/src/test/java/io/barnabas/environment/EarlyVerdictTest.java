package io.barnabas.environment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlyVerdictTest implements Clock {
  private long nowMs;
  private final EarlyVerdict verdict = new EarlyVerdict(this, 2_000, 9_000);

  @Override
  public long wallMs() {
    return nowMs;
  }

  @Override
  public long monotonicNs() {
    return nowMs * 1_000_000;
  }

  @ParameterizedTest
  @CsvSource({"1,2,3,true", "2,3,5,true", "1,1,2,false", "2,1,3,false", "1,3,5,false"})
  void onlyAMinorityIsJudgedAndOnlyIfAllOthersAreWell(
      int ill, int well, int all, boolean isAllowed) {
    assertThat(EarlyVerdict.isAllowed(ill, well, all)).isEqualTo(isAllowed);
  }

  @ParameterizedTest
  @CsvSource({"900,2000", "1500,3000", "3000,6000", "8000,9000", "60000,2000"})
  void aRecoverySlowsTheNextVerdictForFiveMinutes(long silentMs, long timeoutMs) {
    verdict.onRecovery(silentMs);
    verdict.onRecovery(250);

    nowMs += 299_000;
    assertThat(verdict.timeoutMs()).isEqualTo(timeoutMs);
    nowMs += 2_000;
    assertThat(verdict.timeoutMs()).isEqualTo(2_000);
  }

  @Test
  void doubtInTheJudgeLastsOneFullTimeout() {
    verdict.onJudgeInDoubt();

    nowMs += 8_999;
    assertThat(verdict.timeoutMs()).isEqualTo(9_000);
    nowMs++;
    assertThat(verdict.timeoutMs()).isEqualTo(2_000);
  }
}
