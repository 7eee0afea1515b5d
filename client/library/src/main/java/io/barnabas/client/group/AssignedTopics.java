package io.barnabas.client.group;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.metadata.ByTopic;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.barnabas.protocol.primitive.Uuid;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Knows names of topics by id and back, for a protocol that goes by ids. One shard. */
final class AssignedTopics {
  private final Brokers brokers;
  private final Map<Uuid, String> names = new HashMap<>();
  private final Map<String, Uuid> ids = new HashMap<>();

  AssignedTopics(Brokers brokers) {
    this.brokers = brokers;
  }

  /** The partitions of an assignment; those of topics that are gone are left out. */
  CompletionStage<Set<TopicPartition>> named(
      Collection<ConsumerGroupHeartbeatResponse.TopicPartitions> assignment) {
    List<Uuid> unknown =
        assignment.stream()
            .map(ConsumerGroupHeartbeatResponse.TopicPartitions::topicId)
            .filter(id -> !names.containsKey(id))
            .toList();
    CompletionStage<Void> learnt =
        unknown.isEmpty() ? CompletableFuture.completedStage(null) : learn(unknown);
    return learnt.thenApply(
        ignored -> {
          Set<TopicPartition> partitions = new TreeSet<>();
          for (ConsumerGroupHeartbeatResponse.TopicPartitions topic : assignment) {
            String name = names.get(topic.topicId());
            if (name != null) {
              topic.partitions().forEach(index -> partitions.add(new TopicPartition(name, index)));
            }
          }
          return partitions;
        });
  }

  private CompletionStage<Void> learn(List<Uuid> unknown) {
    MetadataRequest request =
        new MetadataRequest()
            .topics(
                unknown.stream()
                    .map(id -> new MetadataRequestTopic().topicId(id).name(null))
                    .toList())
            .allowAutoTopicCreation(false);
    return brokers
        .askAny(request, MetadataResponse.class)
        .thenAccept(response -> response.topics().forEach(this::learn));
  }

  private void learn(MetadataResponseTopic topic) {
    @Nullable String name = topic.name();
    if (name != null) {
      names.put(topic.topicId(), name);
      ids.put(name, topic.topicId());
    }
  }

  /** Partitions that {@link #named} has named, as a member tells of them. */
  List<ConsumerGroupHeartbeatRequest.TopicPartitions> withIds(
      Collection<TopicPartition> partitions) {
    return ByTopic.indexes(
        partitions,
        (name, all) ->
            new ConsumerGroupHeartbeatRequest.TopicPartitions()
                .topicId(ids.getOrDefault(name, Uuid.ZERO))
                .partitions(all));
  }
}
