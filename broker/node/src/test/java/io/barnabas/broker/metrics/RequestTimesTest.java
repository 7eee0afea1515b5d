package io.barnabas.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.observability.status.RequestFigures;
import io.barnabas.protocol.ApiKey;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RequestTimesTest {
  private final RequestTimes times = new RequestTimes(ApiKey.FETCH, 0);

  private void add(long durationMs, long atSeconds) {
    times.add(
        (short) 4, TimeUnit.MILLISECONDS.toNanos(durationMs), TimeUnit.SECONDS.toNanos(atSeconds));
  }

  private RequestFigures figures(long atSeconds) {
    return times.figures(TimeUnit.SECONDS.toNanos(atSeconds));
  }

  @Test
  void requestsAreCountedForEverAndTheirTimesForgotten() {
    add(500, 1);
    add(2, 70);

    assertThat(figures(80).countByVersion()).isEqualTo(Map.of(4, 2L));
    assertThat(figures(80).recentUs().getTotalCount()).isEqualTo(2);
    assertThat(figures(150).recentUs().getTotalCount()).isEqualTo(1);
    assertThat(figures(150).recentUs().getMaxValue()).isLessThan(3_000);
  }

  @Test
  void afterALongSilenceNothingIsRecent() {
    add(500, 1);

    assertThat(figures(1_000).recentUs().getTotalCount()).isZero();
    assertThat(figures(1_000).count()).isEqualTo(1);
  }

  @Test
  void aTimeBeyondTheScaleCounts() {
    add(3_600_000, 1);

    assertThat(figures(2).recentUs().getTotalCount()).isEqualTo(1);
  }
}
