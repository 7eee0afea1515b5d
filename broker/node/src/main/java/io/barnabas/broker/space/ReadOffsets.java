package io.barnabas.broker.space;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.ListGroupsResponse;
import io.barnabas.protocol.message.ListGroupsResponse.ListedGroup;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.barnabas.protocol.message.OffsetFetchResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/**
 * Asks all coordinators how far every group has read each partition. A partition without a group is
 * not in the result. Confined to the home shard.
 */
record ReadOffsets(Shard home, OtherBrokers brokers, Supplier<ClusterImage> image) {
  private static final int GROUPS_PER_REQUEST = 500;

  /** Fails unless all coordinators have responded. */
  CompletionStage<Map<TopicPartition, Long>> fetch() {
    Map<TopicPartition, Long> lowest = new HashMap<>();
    var coordinators =
        InternalTopics.coordinatorsByBroker(image.get(), List.of(InternalTopics.OFFSETS));
    return Stages.all(List.copyOf(coordinators.keySet()), broker -> fetch(broker, lowest))
        .thenApply(_ -> lowest);
  }

  private CompletionStage<Void> fetch(int broker, Map<TopicPartition, Long> lowest) {
    return brokers
        .ask(home, broker, new ListGroupsRequest(), ListGroupsResponse.class)
        .thenCompose(
            listed -> {
              check(listed.errorCode());
              return Stages.all(
                  List.of(
                      Stages.all(batches(listed, false), it -> ofConsumers(broker, it, lowest)),
                      Stages.all(batches(listed, true), it -> ofShareGroups(broker, it, lowest))));
            });
  }

  private static List<List<String>> batches(ListGroupsResponse listed, boolean ofShareGroups) {
    return listed.groups().stream()
        .filter(it -> it.groupType().equalsIgnoreCase("share") == ofShareGroups)
        .map(ListedGroup::groupId)
        .gather(Gatherers.windowFixed(GROUPS_PER_REQUEST))
        .toList();
  }

  private CompletionStage<Void> ofConsumers(
      int broker, List<String> groups, Map<TopicPartition, Long> lowest) {
    var request =
        new OffsetFetchRequest()
            .groups(
                groups.stream()
                    .map(it -> new OffsetFetchRequestGroup().groupId(it).topics(null))
                    .toList());
    return brokers
        .ask(home, broker, request, OffsetFetchResponse.class)
        .thenAccept(
            response -> {
              for (var group : response.groups()) {
                check(group.errorCode());
                for (var topic : group.topics()) {
                  TopicImage known = image.get().topics().find(topic.topicId());
                  String name = known == null ? topic.name() : known.name();
                  topic
                      .partitions()
                      .forEach(
                          it ->
                              lowest.merge(
                                  new TopicPartition(name, it.partitionIndex()),
                                  it.committedOffset(),
                                  Math::min));
                }
              }
            });
  }

  private CompletionStage<Void> ofShareGroups(
      int broker, List<String> groups, Map<TopicPartition, Long> lowest) {
    var request =
        new DescribeShareGroupOffsetsRequest()
            .groups(
                groups.stream()
                    .map(it -> new DescribeShareGroupOffsetsRequestGroup().groupId(it).topics(null))
                    .toList());
    return brokers
        .ask(home, broker, request, DescribeShareGroupOffsetsResponse.class)
        .thenAccept(
            response -> {
              for (var group : response.groups()) {
                check(group.errorCode());
                for (var topic : group.topics()) {
                  topic
                      .partitions()
                      .forEach(
                          it ->
                              lowest.merge(
                                  new TopicPartition(topic.topicName(), it.partitionIndex()),
                                  it.startOffset(),
                                  Math::min));
                }
              }
            });
  }

  private static void check(short errorCode) {
    ErrorCode error =
        Objects.requireNonNullElse(ErrorCode.forCode(errorCode), ErrorCode.UNKNOWN_SERVER_ERROR);
    if (error != ErrorCode.NONE && error != ErrorCode.GROUP_ID_NOT_FOUND) {
      throw new RefusedException(error, "a coordinator responded with " + error);
    }
  }
}
