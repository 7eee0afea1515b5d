package io.barnabas.observability.metrics;

import java.util.List;

/**
 * Receives metrics for JMX or Prometheus. All series with the same name must be written
 * consecutively. Labels are alternating names and values, in the order of Kafka's MBeans.
 */
public interface MetricWriter {
  void gauge(MetricType type, String name, Number value, String... labels);

  /** A gauge whose value is text. */
  void text(MetricType type, String name, String value);

  /**
   * Writes a count since startup, with its rates.
   *
   * @param unit the unit, as in Kafka's EventType attribute
   */
  void meter(MetricType type, String name, long count, String unit);

  /** Writes a meter with labels. A writer that does not support labelled meters ignores it. */
  default void meter(MetricType type, String name, long count, String unit, List<String> labels) {}

  /**
   * Writes a fraction of time, which Kafka exposes as a meter of nanoseconds.
   *
   * @param totalNs the total since startup
   * @param recent the recent fraction, from 0 to 1
   */
  default void timeShare(MetricType type, String name, long totalNs, double recent) {
    gauge(type, name, recent);
  }

  void histogram(MetricType type, String name, Samples samples, String... labels);

  /**
   * Writes one attribute of an MBean without a {@code name} key, in the style of Kafka's newer
   * metrics.
   *
   * @param value a number or a string
   */
  void attribute(MetricType type, String attribute, Object value, String... labels);

  /**
   * Writes the attributes {@code stem-count} and {@code stem-rate} of an MBean without a {@code
   * name} key.
   */
  void countAndRate(MetricType type, String stem, long count);
}
