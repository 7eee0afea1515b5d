package io.barnabas.observability.metrics;

/** A snapshot of some metrics. */
@FunctionalInterface
public interface MetricSource {
  void writeTo(MetricWriter out);
}
