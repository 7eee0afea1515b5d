package io.barnabas.adapter.kafka;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.Measurable;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.MetricsReporter;

/** Exposes a client's metrics under Kafka's names, to callers and to {@code metric.reporters}. */
final class ClientMetrics implements AutoCloseable {
  private final Metrics metrics;

  ClientMetrics(Map<String, ?> configs, String role) {
    // The registry closes its reporters.
    List<MetricsReporter> reporters =
        new ArrayList<>(
            new Plugins(configs).<MetricsReporter>all("metric.reporters", MetricsReporter.class));
    metrics =
        new Metrics(
            new MetricConfig().tags(Map.of("client-id", String.valueOf(configs.get("client.id")))),
            reporters,
            org.apache.kafka.common.utils.Time.SYSTEM,
            new KafkaMetricsContext("kafka." + role));
  }

  void gauge(String group, String name, DoubleSupplier value) {
    metrics.addMetric(
        metrics.metricName(name, group), (Measurable) (ignored, ignored2) -> value.getAsDouble());
  }

  /** Adds {@code name-total} and {@code name-rate}. */
  void counter(String group, String name, LongSupplier total) {
    gauge(group, name + "-total", () -> (double) total.getAsLong());
    gauge(group, name + "-rate", new PerSecond(total));
  }

  Map<MetricName, ? extends Metric> all() {
    return Collections.unmodifiableMap(metrics.metrics());
  }

  @Override
  public void close() {
    metrics.close();
  }

  /**
   * The average rate since a sample that is at least one window old. It is computed on read, so it
   * adds no cost per record.
   */
  private static final class PerSecond implements DoubleSupplier {
    private static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(30);

    private record Reading(long timeNs, long total) {}

    private final LongSupplier total;
    private Reading older = new Reading(System.nanoTime(), 0);
    private Reading newer = older;

    PerSecond(LongSupplier total) {
      this.total = total;
    }

    @Override
    public synchronized double getAsDouble() {
      Reading now = new Reading(System.nanoTime(), total.getAsLong());
      if (now.timeNs - newer.timeNs >= WINDOW_NS) {
        older = newer;
        newer = now;
      }
      return (now.total - older.total) * 1e9 / Math.max(1, now.timeNs - older.timeNs);
    }
  }
}
