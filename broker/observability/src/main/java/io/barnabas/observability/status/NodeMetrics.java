package io.barnabas.observability.status;

import io.barnabas.observability.metrics.MetricSource;
import java.util.List;
import java.util.Map;

/**
 * The metrics of a node that only JMX and Prometheus show.
 *
 * @param isBroker false for a dedicated controller, which has no broker metrics
 * @param fetches the Fetch request metrics, split into FetchConsumer and FetchFollower
 */
public record NodeMetrics(
    boolean isBroker, Map<String, RequestFigures> fetches, List<MetricSource> sources) {
  public static final NodeMetrics NONE = new NodeMetrics(true, Map.of(), List.of());
}
