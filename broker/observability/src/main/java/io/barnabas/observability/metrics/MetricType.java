package io.barnabas.observability.metrics;

/** The domain and the type in the name of an MBean. */
public record MetricType(String domain, String type) {}
