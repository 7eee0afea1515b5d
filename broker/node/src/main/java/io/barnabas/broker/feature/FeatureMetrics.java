package io.barnabas.broker.feature;

import io.barnabas.observability.metrics.MetricSource;
import io.barnabas.observability.status.DiskOutlook;
import io.barnabas.observability.status.MirrorLinkMetrics;
import java.util.List;
import java.util.Map;

/**
 * A feature's metrics and alerts. These methods wait for the shards, so a shard must not call them.
 */
@FunctionalInterface
public interface FeatureMetrics {
  FeatureMetrics NONE = () -> _ -> {};

  /** The current values, for Prometheus and JMX. */
  MetricSource read();

  /** For the console's alerts: errors of remote storage by topic, or under "" for the bucket. */
  default Map<String, String> remoteTroubles() {
    return Map.of();
  }

  /** For the console's alerts: why records are not delivered, by schedule topic. */
  default Map<String, String> blockedSchedules() {
    return Map.of();
  }

  /** The log directories that are filling up. Does not wait, so a shard may call it. */
  default List<DiskOutlook> diskOutlooks() {
    return List.of();
  }

  /** For the console's alerts: the state of each mirror link on this broker. */
  default List<MirrorLinkMetrics> mirrors() {
    return List.of();
  }
}
