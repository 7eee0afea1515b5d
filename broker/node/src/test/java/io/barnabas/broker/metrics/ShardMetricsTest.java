package io.barnabas.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShardMetricsTest {
  @Test
  void countersOfDeletedTopicsGoThoughNobodyAsksForMetrics() {
    ShardMetrics metrics = new ShardMetrics(null, "kept"::equals);
    metrics.onRead("kept", 1);
    for (int i = 0; i < 10_000; i++) {
      metrics.onRead("deleted-" + i, 1);
    }
    assertThat(metrics.topics()).containsKey("kept").hasSizeLessThan(300);
  }
}
