package io.barnabas.cli.topics;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigEntry;
import io.barnabas.client.admin.TopicDescriber;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import java.util.List;
import java.util.Map;

/** Describes topics: all their partitions, or those that need attention. */
record TopicDescription(Cluster cluster, DescribeOptions options, TopicTable table) {

  void print(List<String> names) {
    List<TopicView> topics =
        new TopicDescriber(cluster).describe(names, options.partitionsPerAnswer);
    Map<String, List<ConfigEntry>> configs = new ConfigAdmin(cluster).describeTopics(names);
    for (TopicView topic : topics) {
      ServerErrorException.check(topic.error().code(), null);
      print(topic, configs.getOrDefault(topic.name(), List.of()));
    }
  }

  private void print(TopicView topic, List<ConfigEntry> configs) {
    if (options.withOverrides) {
      if (TopicTable.hasOverrides(configs)) {
        table.printTopic(topic, configs);
      }
      return;
    }
    if (!options.asksForSomePartitionsOnly()) {
      table.printTopic(topic, configs);
    }
    int minIsr = ConfigAdmin.minIsr(configs);
    topic.partitions().stream()
        .filter(partition -> isAskedFor(topic, partition, minIsr))
        .forEach(partition -> table.printPartition(topic, partition));
  }

  private boolean isAskedFor(TopicView topic, PartitionView partition, int minIsr) {
    int inSync = partition.inSyncReplicas().size();
    return !options.asksForSomePartitionsOnly()
        || (options.underReplicated && inSync < table.replicationFactor(topic, partition))
        || (options.unavailable && !partition.hasLeader())
        || (options.underMinIsr && inSync < minIsr)
        || (options.atMinIsr && inSync == minIsr);
  }
}
