package io.barnabas.console.metrics;

import io.barnabas.console.figures.BrokerFigures;
import io.barnabas.console.figures.GroupActivity;
import io.barnabas.console.figures.PartitionFigures;
import io.barnabas.console.group.GroupLag;
import io.barnabas.console.group.PartitionLag;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Tells of groups what Kafka's MBeans do not tell one by one: their lag, with the names of
 * kafka_exporter, and what they did, with those that the usual rules of jmx_exporter make of
 * Kafka's group-coordinator-metrics.
 */
final class GroupTexts {
  private static final double MS_IN_SECOND = 1_000;
  private static final double NS_IN_MS = 1_000_000;

  private GroupTexts() {}

  static void tell(BrokerFigures figures, List<GroupLag> groups, PrometheusText page) {
    GroupActivity activity = figures.groupActivity();
    count(page, "offset_commit_count", activity.offsetCommits());
    count(page, "group_completed_rebalance_count", activity.classicRebalances());
    count(page, "consumer_group_rebalance_count", activity.consumerRebalances());
    page.begin("kafka_server_group_coordinator_metrics_partition_load_time_max");
    page.gauge(activity.longestLoadNs() / NS_IN_MS);
    if (!groups.isEmpty()) {
      Map<String, Set<Integer>> led =
          figures.partitions().stream()
              .collect(
                  Collectors.groupingBy(
                      PartitionFigures::topic,
                      Collectors.mapping(PartitionFigures::partition, Collectors.toSet())));
      lag(page, "kafka_consumergroup_lag", groups, led, PartitionLag::lag);
      lag(page, "kafka_consumergroup_current_offset", groups, led, PartitionLag::committed);
      lag(
          page,
          "kafka_consumergroup_lag_seconds",
          groups,
          led,
          partition -> partition.lagMs() / MS_IN_SECOND);
    }
  }

  private static void count(PrometheusText page, String name, long count) {
    page.begin("kafka_server_group_coordinator_metrics_" + name);
    page.counter(count, "");
  }

  private static void lag(
      PrometheusText page,
      String name,
      List<GroupLag> groups,
      Map<String, Set<Integer>> led,
      ToDoubleFunction<PartitionLag> value) {
    page.begin(name);
    for (GroupLag group : groups) {
      for (PartitionLag partition : group.partitions()) {
        if (led.getOrDefault(partition.topic(), Set.of()).contains(partition.partition())) {
          page.gauge(
              value.applyAsDouble(partition),
              "consumergroup",
              group.id(),
              "topic",
              partition.topic(),
              "partition",
              Integer.toString(partition.partition()));
        }
      }
    }
  }
}
