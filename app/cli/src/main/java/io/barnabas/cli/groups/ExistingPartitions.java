package io.barnabas.cli.groups;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.metadata.TopicView;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;

/** Finds the partitions there are, and their offsets; what is not there is left out. */
record ExistingPartitions(Cluster cluster) {
  /** All partitions of a topic; none if it is not there. */
  List<TopicPartition> of(String topic) {
    TopicView view = cluster.describeTopics(List.of(topic), false).topic(topic);
    return view == null ? List.of() : view.topicPartitions();
  }

  /** An offset of each partition that is there and has a leader. */
  SortedMap<TopicPartition, Long> find(
      Collection<TopicPartition> partitions, OffsetSpec specification) {
    return new OffsetLookup(cluster).findAll(readable(partitions), specification);
  }

  private List<TopicPartition> readable(Collection<TopicPartition> partitions) {
    List<String> topics = partitions.stream().map(TopicPartition::topic).distinct().toList();
    if (topics.isEmpty()) {
      return List.of();
    }
    var led = cluster.describeTopics(topics, false).partitions();
    led.values().removeIf(it -> !it.hasLeader());
    return partitions.stream().filter(led::containsKey).toList();
  }
}
