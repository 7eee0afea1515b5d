package io.barnabas.console.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleBackoffTest {
  private long nowMs = 1_000_000;
  private final IdleBackoff backoff = new IdleBackoff(() -> Instant.ofEpochMilli(nowMs));

  @ParameterizedTest
  @CsvSource({
    "1000, false, 5",
    "10000, true, 5",
    "4000, false, 15",
    "10000, false, 30",
    "300000, false, 30"
  })
  void onlyALargeClusterThatIsIdleIsPolledLessOften(
      int partitions, boolean hasChanged, int seconds) {
    backoff.onPolled(partitions, hasChanged);
    int waited = 0;
    do {
      nowMs += 5_000;
      waited += 5;
    } while (!backoff.isDue());
    assertThat(waited).isEqualTo(seconds);
  }

  @Test
  void aClockThatIsSetBackDelaysNoPoll() {
    backoff.onPolled(10_000, false);
    nowMs -= 1;
    assertThat(backoff.isDue()).isTrue();
  }
}
