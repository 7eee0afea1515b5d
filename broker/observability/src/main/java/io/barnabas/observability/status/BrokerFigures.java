package io.barnabas.observability.status;

import java.util.List;
import java.util.Map;

/**
 * A broker at one moment.
 *
 * @param requests by API, with Kafka's names for them
 * @param topics what clients wrote and read, of topics that were used since the start
 * @param allTopics the same of all topics, deleted ones too
 * @param partitions those whose logs are open here
 * @param groups that this broker coordinates; none while it loads them
 * @param groupActivity what they have done
 */
public record BrokerFigures(
    int nodeId,
    ClusterFigures cluster,
    Map<String, RequestFigures> requests,
    Map<String, Traffic> topics,
    Traffic allTopics,
    List<PartitionFigures> partitions,
    List<GroupCount> groups,
    GroupActivity groupActivity,
    NodeMetrics node) {

  /**
   * How many groups of the classic protocol there are.
   *
   * @param state empty for all
   */
  public long classicGroups(String state) {
    return groups.stream()
        .filter(count -> count.protocol().equals("classic"))
        .filter(count -> state.isEmpty() || count.state().equals(state))
        .mapToLong(GroupCount::groups)
        .sum();
  }
}
