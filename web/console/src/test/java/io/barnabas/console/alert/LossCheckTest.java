package io.barnabas.console.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.console.alert.Finding.Kind;
import org.junit.jupiter.api.Test;

class LossCheckTest {
  private final LossCheck check = new LossCheck();

  @Test
  void aLossIsFoundUntilFiveQuietMinutesHavePassed() {
    assertThat(check.add(0, 0)).isEmpty();
    assertThat(check.add(1, 0)).containsExactly(Finding.of(Kind.UNCLEAN_ELECTION, "", 1));
    for (int i = 0; i < RecentCounterIncrease.QUIET_SAMPLES; i++) {
      assertThat(check.add(3, 0)).containsExactly(Finding.of(Kind.UNCLEAN_ELECTION, "", 3));
    }
    assertThat(check.add(3, 0)).isEmpty();

    assertThat(check.add(4, 70))
        .allMatch(LossCheck::checks)
        .containsExactly(
            Finding.of(Kind.UNCLEAN_ELECTION, "", 1), Finding.of(Kind.LOG_LINES_DROPPED, "", 70));
  }
}
