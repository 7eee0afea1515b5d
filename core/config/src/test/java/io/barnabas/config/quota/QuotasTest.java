package io.barnabas.config.quota;

import static io.barnabas.config.quota.QuotaEntity.DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuotasTest {
  /** From the one that counts most to the one that counts least, as Kafka documents them. */
  private static final List<QuotaEntity> ORDER =
      List.of(
          new QuotaEntity("ann", "app", null),
          new QuotaEntity("ann", DEFAULT, null),
          new QuotaEntity("ann", null, null),
          new QuotaEntity(DEFAULT, "app", null),
          new QuotaEntity(DEFAULT, DEFAULT, null),
          new QuotaEntity(DEFAULT, null, null),
          new QuotaEntity(null, "app", null),
          new QuotaEntity(null, DEFAULT, null));

  private static QuotaLimit limit(List<QuotaEntity> entities) {
    Quotas quotas = Quotas.NONE;
    for (QuotaEntity entity : entities) {
      String key = QuotaKey.FETCHED_BYTES.configName();
      quotas = quotas.with(Quotas.record(entity, key).value(1 + ORDER.indexOf(entity)));
    }
    return quotas.ofClient(QuotaKey.FETCHED_BYTES, "ann", "app");
  }

  @Test
  void theNearestQuotaCounts() {
    List<QuotaEntity> left = new ArrayList<>(ORDER);
    while (!left.isEmpty()) {
      assertThat(limit(left).perSecond()).isEqualTo(1 + ORDER.indexOf(left.getFirst()));
      left.removeFirst();
    }
    assertThat(limit(left)).isNull();
  }

  @Test
  void whoSharesAQuotaIsMeasuredTogether() {
    assertThat(limit(ORDER.subList(0, 8)).sharers()).isEqualTo(new QuotaEntity("ann", "app", null));
    assertThat(limit(ORDER.subList(2, 8)).sharers()).isEqualTo(new QuotaEntity("ann", null, null));
    assertThat(limit(ORDER.subList(5, 8)).sharers()).isEqualTo(new QuotaEntity("ann", null, null));
    assertThat(limit(ORDER.subList(7, 8)).sharers()).isEqualTo(new QuotaEntity(null, "app", null));
  }
}
