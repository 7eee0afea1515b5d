package io.barnabas.cli.groups;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ListedOffset;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the partitions there are, and their offsets; what is not there is left out. */
record ExistingPartitions(Cluster cluster) {
  /** All partitions of a topic; none if it is not there. */
  List<TopicPartition> of(String topic) {
    TopicView view = cluster.describeTopics(List.of(topic), false).topic(topic);
    return view == null
        ? List.of()
        : view.partitions().stream().map(it -> new TopicPartition(topic, it.index())).toList();
  }

  /** An offset of each partition that is there and has a leader. */
  Map<TopicPartition, ListedOffset> find(
      Collection<TopicPartition> partitions, OffsetSpec specification) {
    List<TopicPartition> readable = readable(partitions);
    return readable.isEmpty()
        ? Map.of()
        : new OffsetLookup(cluster)
            .find(
                readable.stream()
                    .collect(Collectors.toMap(Function.identity(), _ -> specification)),
                false);
  }

  private List<TopicPartition> readable(Collection<TopicPartition> partitions) {
    List<String> topics = partitions.stream().map(TopicPartition::topic).distinct().toList();
    if (topics.isEmpty()) {
      return List.of();
    }
    Map<String, TopicView> views = cluster.describeTopics(topics, false).topics();
    return partitions.stream().filter(one -> hasLeader(views.get(one.topic()), one)).toList();
  }

  private static boolean hasLeader(@Nullable TopicView topic, TopicPartition partition) {
    return topic != null
        && topic.partitions().stream()
            .filter(view -> view.index() == partition.partition())
            .anyMatch(PartitionView::hasLeader);
  }
}
