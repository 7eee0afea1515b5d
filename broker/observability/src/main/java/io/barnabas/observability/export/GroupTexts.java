package io.barnabas.observability.export;

import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import io.barnabas.observability.status.BrokerFigures;
import io.barnabas.observability.status.PartitionFigures;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Writes the lag of groups, which Kafka's MBeans do not have, with the names of kafka_exporter. */
final class GroupTexts {
  private static final double MS_IN_SECOND = 1_000;

  private GroupTexts() {}

  static void tell(BrokerFigures figures, List<GroupLag> groups, PrometheusText page) {
    if (!groups.isEmpty()) {
      Map<String, Set<Integer>> led =
          figures.partitions().stream()
              .filter(partition -> partition.replica().isLeader())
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
