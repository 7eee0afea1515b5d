package io.barnabas.config.quota;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.stats.Rate;
import org.junit.jupiter.api.Test;

/** Compares what is measured with Apache Kafka's own rate. */
class UsageMeterTest {
  private static final int SAMPLES = 11;
  private static final double LIMIT = 100;

  @Test
  void clientsWaitAsLongAsInKafka() {
    Random random = new Random(4);
    MetricConfig config = new MetricConfig().samples(SAMPLES).timeWindow(1, TimeUnit.SECONDS);
    for (int client = 0; client < 50; client++) {
      Rate kafkas = new Rate();
      UsageMeter ours = new UsageMeter(SAMPLES, 1000);
      long nowMs = 1_000_000;
      for (int i = 0; i < 200; i++) {
        nowMs += random.nextInt(random.nextInt(20) == 0 ? 15_000 : 400);
        double used = random.nextInt(200);
        kafkas.record(config, used, nowMs);
        ours.add(used, nowMs);
        double rate = kafkas.measure(config, nowMs);
        long waitMs =
            rate <= LIMIT
                ? 0
                : Math.round((rate - LIMIT) / LIMIT * kafkas.windowSize(config, nowMs));
        assertThat(ours.excessMs(LIMIT, nowMs)).isEqualTo(waitMs);
      }
    }
  }

  @Test
  void whoHasUsedNothingForLongIsForgotten() {
    UsageMeter meter = new UsageMeter(SAMPLES, 1000);
    meter.add(5, 0);
    assertThat(meter.isIdle(10_999)).isFalse();
    assertThat(meter.isIdle(11_000)).isTrue();
  }

  @Test
  void aBurstIsPaidForLater() {
    TokenBucket bucket = new TokenBucket(10);
    assertThat(bucket.take(25, 2, 0)).isTrue();
    assertThat(bucket.waitMs(2, 0)).isEqualTo(2500);
    assertThat(bucket.take(1, 2, 2_000)).isFalse();
    assertThat(bucket.take(1, 2, 2_500)).isTrue();
    bucket.takeAnyway(9, 2, 2_500);
    assertThat(bucket.waitMs(2, 2_500)).isEqualTo(5000);
  }
}
