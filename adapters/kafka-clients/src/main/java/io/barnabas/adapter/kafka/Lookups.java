package io.barnabas.adapter.kafka;

import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.admin.ListedOffset;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.cluster.Leaders;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.StartPosition;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.MetadataReading;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.MetadataRequest;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** A consumer's read-only lookups of topic metadata and offsets. */
record Lookups(Cluster cluster, Consumer<?, ?> consumer, ClientProperties settings) {
  List<PartitionInfo> partitionsFor(String topic) {
    return describe(
            MetadataReading.of(List.of(topic), settings.flag("allow.auto.create.topics", true)))
        .getOrDefault(topic, List.of());
  }

  Map<String, List<PartitionInfo>> listTopics() {
    return describe(MetadataReading.ofAllTopics());
  }

  private Map<String, List<PartitionInfo>> describe(MetadataRequest request) {
    ClusterView view =
        consumer
            .calls()
            .call(
                () ->
                    cluster
                        .retries()
                        .repeat(
                            cluster.config().patienceMs(),
                            () -> cluster.brokers().describe(request)));
    Map<String, List<PartitionInfo>> topics = new HashMap<>();
    for (TopicView topic : view.allTopics()) {
      if (topic.error() != ErrorCode.NONE && !topic.error().isRetriable()) {
        throw ServerErrorException.ofTopic(
            topic.error(),
            topic.name(),
            "topic '%s': %s".formatted(topic.name(), topic.error().message()));
      }
      topics.put(topic.name(), Conversions.partitions(view, topic));
    }
    return topics;
  }

  Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, StartPosition place) {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    consumer
        .offsets(Conversions.ours(partitions), place)
        .forEach((partition, offset) -> offsets.put(Conversions.kafkas(partition), offset));
    return offsets;
  }

  Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> times) {
    Map<io.barnabas.client.TopicPartition, OffsetSpec> wanted = new HashMap<>();
    times.forEach(
        (partition, time) -> {
          if (time < 0) {
            throw new IllegalArgumentException("the time for " + partition + " is negative");
          }
          wanted.put(Conversions.ours(partition), OffsetSpec.ofTime(time));
        });
    // Called only to wait for the partitions' metadata.
    consumer.offsets(wanted.keySet(), new StartPosition.AtOffset(0));
    var question =
        OffsetLookup.question(
            wanted,
            settings.text("isolation.level", "").equals("read_committed"),
            cluster.config().requestTimeoutMs());
    Map<TopicPartition, OffsetAndTimestamp> found = new HashMap<>();
    consumer
        .calls()
        .call(
            () -> new Leaders(cluster.brokers(), cluster.retries()).ask(wanted.keySet(), question))
        .forEach(
            (partition, outcome) ->
                found.put(Conversions.kafkas(partition), kafkas(outcome.orThrow())));
    return found;
  }

  private static @Nullable OffsetAndTimestamp kafkas(ListedOffset listed) {
    return listed.isFound()
        ? new OffsetAndTimestamp(
            listed.offset(),
            listed.timestampMs(),
            Optional.of(listed.leaderEpoch()).filter(epoch -> epoch >= 0))
        : null;
  }
}
