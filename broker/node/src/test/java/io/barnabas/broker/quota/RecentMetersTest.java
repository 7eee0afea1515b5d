package io.barnabas.broker.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.quota.QuotaEntity;
import io.barnabas.config.quota.QuotaKey;
import io.barnabas.config.quota.QuotaLimit;
import org.junit.jupiter.api.Test;

class RecentMetersTest {
  private final RecentMeters<Object> meters = new RecentMeters<>(100_000);

  private Object meterOf(String clientId) {
    return meters.of(
        new QuotaLimit(QuotaKey.FETCHED_BYTES, new QuotaEntity(null, clientId, null), 1),
        Object::new,
        _ -> false);
  }

  @Test
  void everNewClientIdsPushOutOldMetersButNotBusyOnes() {
    Object busy = meterOf("busy");
    Object gone = meterOf("gone");
    for (int i = 0; i < 10; i++) {
      meterOf(i + "x".repeat(10_000));
      assertThat(meterOf("busy")).isSameAs(busy);
    }
    assertThat(meterOf("gone")).isNotSameAs(gone);
  }
}
