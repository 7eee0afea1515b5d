package io.barnabas.observability.metrics;

import io.barnabas.environment.Internal;
import java.util.List;

/**
 * Takes metrics for JMX or Prometheus. All series of one name must follow each other. Labels are
 * names and values in turn, in the order of Kafka's MBeans.
 */
public interface MetricWriter {
  void gauge(MetricType type, String name, Number value, String... labels);

  /** A gauge whose value is text. */
  void text(MetricType type, String name, String value);

  /**
   * A count since the start, with its rates.
   *
   * @param unit what is counted, as Kafka's EventType says it
   */
  void meter(MetricType type, String name, long count, String unit);

  /** One of several meters of a name. A writer that has no labels for meters leaves it out. */
  @Internal
  default void meter(MetricType type, String name, long count, String unit, List<String> labels) {}

  /**
   * The share of time that something takes, which Kafka has as a meter of nanoseconds.
   *
   * @param totalNs since the start
   * @param recent from 0 to 1
   */
  @Internal
  default void timeShare(MetricType type, String name, long totalNs, double recent) {
    gauge(type, name, recent);
  }

  void histogram(MetricType type, String name, Samples samples, String... labels);

  /**
   * One attribute of an MBean that has no {@code name}, as Kafka's newer metrics are.
   *
   * @param value a number or a text
   */
  void attribute(MetricType type, String attribute, Object value, String... labels);

  /** The attributes {@code stem-count} and {@code stem-rate} of such an MBean. */
  void countAndRate(MetricType type, String stem, long count);
}
