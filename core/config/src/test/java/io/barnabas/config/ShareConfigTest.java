package io.barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShareConfigTest {
  @ParameterizedTest
  @CsvSource({
    "num.partitions,                         1,      true,  1000, true,  true",
    "group.share.delivery.count.limit,       5,      true,  1000, false, true",
    "share.delivery.count.limit,             5,      true,  1000, false, true",
    "share.auto.offset.reset,                latest, false, 1000, true,  true",
    "share.retry.backoff.ms,                 0,      true,  0,    true,  true",
    "share.retry.backoff.max.ms,             200,    true,  200,  true,  true",
    "errors.deadletterqueue.topic.name,      dlq.a,  true,  1000, false, true",
    "errors.deadletterqueue.copy.record.enable, false, true, 1000, true, false"
  })
  void anExplicitSettingOverridesAJobQueuesDefault(
      String name,
      String value,
      boolean startsAtEarliest,
      long backoffMs,
      boolean retriesForever,
      boolean copies) {
    boolean isOfGroup = ConfigTable.GROUP.find(name) != null;
    Map<String, String> setting = Map.of(name, value);

    ShareGroupConfig queue =
        BrokerConfig.parse(isOfGroup ? Map.of() : setting, HostDefaults.of(1, "data"))
            .shares()
            .ofJobQueue(isOfGroup ? setting : Map.of());

    assertThat(queue.startsAtEarliest()).isEqualTo(startsAtEarliest);
    assertThat(queue.backoffMs()).isEqualTo(backoffMs);
    assertThat(queue.retriesForever()).isEqualTo(retriesForever);
    assertThat(queue.copiesDeadLetters()).isEqualTo(copies);
  }
}
