package io.barnabas.observability.export;

import org.HdrHistogram.Histogram;

/** The percentiles that Kafka tells of a histogram. */
enum Percentile {
  P50(50, "50thPercentile", "0.50"),
  P75(75, "75thPercentile", "0.75"),
  P95(95, "95thPercentile", "0.95"),
  P98(98, "98thPercentile", "0.98"),
  P99(99, "99thPercentile", "0.99"),
  P999(99.9, "999thPercentile", "0.999");

  private final double percent;
  private final String attribute;
  private final String quantile;

  Percentile(double percent, String attribute, String quantile) {
    this.percent = percent;
    this.attribute = attribute;
    this.quantile = quantile;
  }

  /** Its name in an MBean. */
  String attribute() {
    return attribute;
  }

  /** Its name in Prometheus, as the usual rules of jmx_exporter make it of the attribute. */
  String quantile() {
    return quantile;
  }

  /** The value below which that part of the histogram lies. */
  long of(Histogram histogram) {
    return histogram.getValueAtPercentile(percent);
  }
}
