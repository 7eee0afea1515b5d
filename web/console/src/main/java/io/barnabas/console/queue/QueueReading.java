package io.barnabas.console.queue;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.admin.GroupAdmin;
import io.barnabas.client.admin.ListedGroup;
import io.barnabas.client.cluster.Coordinator;
import io.barnabas.client.metadata.ByTopic;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.console.figures.ShareDeliveries;
import io.barnabas.console.message.DeadLetterResend;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestTopic;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.barnabas.protocol.message.ShareGroupDescribeRequest;
import io.barnabas.protocol.message.ShareGroupDescribeResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Reads share groups: their lag from the coordinators, their deliveries from the leaders. */
final class QueueReading {
  /** Each costs several requests. */
  private static final int MAX_GROUPS = 200;

  private static final int MAX_PARTITIONS = 10_000;
  private static final int UNKNOWN = -1;

  private final Cluster cluster;
  private final ClusterView view;

  /** A leader that does not respond costs one timeout, not one for each group. */
  private final Set<Integer> silentLeaders = new HashSet<>();

  QueueReading(Cluster cluster) {
    this.cluster = cluster;
    this.view = cluster.describeAllTopics();
  }

  Queues all() {
    List<Queues.Queue> queues = new ArrayList<>();
    List<String> unread = new ArrayList<>();
    int partitions = 0;
    for (ListedGroup listed : new GroupAdmin(cluster).list(List.of(), List.of())) {
      if (!listed.type().equalsIgnoreCase("share")) {
        continue;
      }
      if (queues.size() < MAX_GROUPS && partitions < MAX_PARTITIONS) {
        queues.add(readOrExplain(listed));
        partitions += queues.getLast().partitions().size();
      } else {
        unread.add(listed.id());
      }
    }
    return new Queues(queues, unread);
  }

  private Queues.Queue readOrExplain(ListedGroup listed) {
    try {
      return read(listed.id());
    } catch (ClientException e) {
      return new Queues.Queue(
          listed.id(), listed.state(), UNKNOWN, List.of(), null, String.valueOf(e.getMessage()));
    }
  }

  Queues.Queue read(String group) {
    var described =
        askCoordinator(
                group,
                new ShareGroupDescribeRequest().groupIds(List.of(group)),
                ShareGroupDescribeResponse.class,
                it -> it.groups().getFirst().errorCode())
            .groups()
            .getFirst();
    return new Queues.Queue(
        group,
        described.groupState(),
        described.members().size(),
        partitionsOf(group),
        deadLettersOf(group),
        "");
  }

  private <R extends Message> R askCoordinator(
      String group, Message request, Class<R> type, ToIntFunction<R> error) {
    Coordinator coordinator = cluster.coordinator(Coordinator.Kind.GROUP, group);
    int timeoutMs = cluster.config().requestTimeoutMs();
    return cluster.repeat(
        () -> coordinator.ask(request, request.highestVersion(), type, timeoutMs, error));
  }

  private List<Queues.Partition> partitionsOf(String group) {
    var offsets =
        byPartition(
            askCoordinator(
                group,
                offsetsRequest(group, null),
                DescribeShareGroupOffsetsResponse.class,
                it -> it.groups().getFirst().errorCode()));
    Map<TopicPartition, ShareDeliveries> deliveries = new HashMap<>();
    byLeader(offsets.keySet()).forEach((leader, led) -> askLeader(leader, group, led, deliveries));
    List<Queues.Partition> partitions = new ArrayList<>();
    offsets.forEach(
        (at, state) ->
            partitions.add(
                new Queues.Partition(
                    at.topic(),
                    at.partition(),
                    state.errorCode() == 0 ? state.lag() : UNKNOWN,
                    deliveries.get(at))));
    return partitions;
  }

  private Map<Integer, Map<String, List<Integer>>> byLeader(Set<TopicPartition> partitions) {
    Map<Integer, Map<String, List<Integer>>> byLeader = new TreeMap<>();
    for (TopicPartition it : partitions) {
      TopicView topic = view.topic(it.topic());
      if (topic != null
          && it.partition() < topic.partitions().size()
          && topic.partition(it.partition()).hasLeader()) {
        byLeader
            .computeIfAbsent(topic.leaderOf(it.partition()), _ -> new TreeMap<>())
            .computeIfAbsent(it.topic(), _ -> new ArrayList<>())
            .add(it.partition());
      }
    }
    byLeader.keySet().removeAll(silentLeaders);
    return byLeader;
  }

  private void askLeader(
      int leader,
      String group,
      Map<String, List<Integer>> led,
      Map<TopicPartition, ShareDeliveries> found) {
    var topics =
        ByTopic.topics(
            led,
            (name, all) ->
                new DescribeShareGroupOffsetsRequestTopic().topicName(name).partitions(all));
    var request = offsetsRequest(group, topics);
    try {
      byPartition(cluster.ask(leader, request, DescribeShareGroupOffsetsResponse.class))
          .forEach(
              (partition, state) ->
                  state.unknownTaggedFields().stream()
                      .filter(field -> field.tag() == ShareDeliveries.TAG)
                      .flatMap(field -> ShareDeliveries.of(field.bytes()).stream())
                      .forEach(it -> found.put(partition, it)));
    } catch (ClientException _) {
      silentLeaders.add(leader);
    }
  }

  private static DescribeShareGroupOffsetsRequest offsetsRequest(
      String group, @Nullable List<DescribeShareGroupOffsetsRequestTopic> topics) {
    return new DescribeShareGroupOffsetsRequest()
        .groups(List.of(new DescribeShareGroupOffsetsRequestGroup().groupId(group).topics(topics)))
        .unknownTaggedFields(
            List.of(new RawTaggedField(ShareDeliveries.TAG, ByteBuffer.allocate(0))));
  }

  private static SortedMap<TopicPartition, DescribeShareGroupOffsetsResponsePartition> byPartition(
      DescribeShareGroupOffsetsResponse response) {
    SortedMap<TopicPartition, DescribeShareGroupOffsetsResponsePartition> all = new TreeMap<>();
    for (var topic : response.groups().getFirst().topics()) {
      topic
          .partitions()
          .forEach(it -> all.put(new TopicPartition(topic.topicName(), it.partitionIndex()), it));
    }
    return all;
  }

  private Queues.@Nullable DeadLetters deadLettersOf(String group) {
    String name =
        new ConfigAdmin(cluster)
            .describe(new ConfigResource(ConfigResource.Type.GROUP, group)).stream()
                .filter(it -> it.name().equals("errors.deadletterqueue.topic.name"))
                .map(it -> Objects.requireNonNullElse(it.value(), "").strip())
                .findFirst()
                .orElse("");
    if (name.isEmpty()) {
      return null;
    }
    TopicView topic = view.topic(name);
    if (topic == null) {
      return new Queues.DeadLetters(name, false, 0);
    }
    try {
      return new Queues.DeadLetters(
          name, true, new DeadLetterResend(cluster, group, topic).unsent());
    } catch (ClientException _) {
      return new Queues.DeadLetters(name, true, UNKNOWN);
    }
  }
}
