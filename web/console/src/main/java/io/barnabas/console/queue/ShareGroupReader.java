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
import io.barnabas.console.message.DeadLetterCounts;
import io.barnabas.console.message.DeadLetterResend;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import io.barnabas.observability.status.ShareDeliveries;
import io.barnabas.observability.status.ShareRecord;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestTopic;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.barnabas.protocol.message.ShareGroupDescribeRequest;
import io.barnabas.protocol.message.ShareGroupDescribeResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Reads share groups: their lag from the coordinators, their deliveries from the leaders. */
public final class ShareGroupReader {
  /** Limited because reading each group takes several requests. */
  private static final int MAX_GROUPS = 200;

  private static final int MAX_PARTITIONS = 10_000;
  private static final int UNKNOWN = -1;
  private static final RawTaggedField OF_CONSOLE = TaggedFields.empty(ShareDeliveries.TAG);

  private final Cluster cluster;
  private final DeadLetterCounts counts;

  /**
   * Leaders that failed to respond and are now skipped, so that each costs one timeout rather than
   * one per group.
   */
  private final Set<Integer> silentLeaders = new HashSet<>();

  public ShareGroupReader(Cluster cluster) {
    this(cluster, new DeadLetterCounts());
  }

  ShareGroupReader(Cluster cluster, DeadLetterCounts counts) {
    this.counts = counts;
    this.cluster = cluster;
    cluster.refresh();
  }

  List<ListedGroup> listed() {
    return cluster.anyConnection().serves(ApiKey.SHARE_GROUP_DESCRIBE)
        ? new GroupAdmin(cluster).list(List.of(), List.of("share"))
        : List.of();
  }

  /** The start offsets and the lag of all share groups, without their members. */
  public List<GroupLag> lags() {
    return listed().stream()
        .map(
            it ->
                new GroupLag(
                    it.id(),
                    it.state(),
                    "share",
                    List.of(),
                    offsetsOf(it.id()).entrySet().stream()
                        .map(one -> lagOf(one.getKey(), one.getValue()))
                        .toList()))
        .toList();
  }

  private static PartitionLag lagOf(
      TopicPartition at, DescribeShareGroupOffsetsResponsePartition it) {
    return new PartitionLag(
        at.topic(),
        at.partition(),
        it.startOffset(),
        it.errorCode() == 0 ? 0 : UNKNOWN,
        it.errorCode() == 0 ? it.lag() : UNKNOWN,
        0,
        null);
  }

  /**
   * One record's state; empty if the group has not begun to read the partition. With Apache Kafka,
   * only records below the start offset have a known state.
   */
  public Optional<ShareRecord> record(String group, TopicPartition partition, long offset) {
    var state = offsetsOf(group).get(partition);
    if (state == null || (state.errorCode() == 0 && state.startOffset() < 0)) {
      return Optional.empty();
    }
    if (offset < state.startOffset()) {
      return Optional.of(ShareRecord.FINISHED);
    }
    var asked = TaggedFields.ofLong(ShareRecord.TAG, offset);
    ByteBuffer field =
        askLeaders(group, Set.of(partition), List.of(OF_CONSOLE, asked)).get(partition);
    return Optional.of(field == null ? ShareRecord.UNKNOWN : ShareRecord.of(field));
  }

  Queues all() {
    List<Queues.Queue> queues = new ArrayList<>();
    List<String> unread = new ArrayList<>();
    int partitions = 0;
    for (ListedGroup listed : listed()) {
      if (queues.size() < MAX_GROUPS && partitions < MAX_PARTITIONS) {
        queues.add(readOrExplain(listed));
        partitions += queues.getLast().partitions().size();
      } else {
        unread.add(listed.id());
      }
    }
    return new Queues(queues, unread);
  }

  Queues.Queue readOrExplain(ListedGroup listed) {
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

  private SortedMap<TopicPartition, DescribeShareGroupOffsetsResponsePartition> offsetsOf(
      String group) {
    return byPartition(
        askCoordinator(
            group,
            offsetsRequest(group, null),
            DescribeShareGroupOffsetsResponse.class,
            it -> it.groups().getFirst().errorCode()));
  }

  private List<Queues.Partition> partitionsOf(String group) {
    var offsets = offsetsOf(group);
    Map<TopicPartition, ShareDeliveries> deliveries = new HashMap<>();
    askLeaders(group, offsets.keySet(), List.of(OF_CONSOLE))
        .forEach((at, field) -> ShareDeliveries.of(field).ifPresent(it -> deliveries.put(at, it)));
    List<Queues.Partition> partitions = new ArrayList<>();
    offsets.forEach(
        (at, state) ->
            partitions.add(
                new Queues.Partition(
                    at.topic(),
                    at.partition(),
                    state.errorCode() == 0 ? state.lag() : UNKNOWN,
                    state.startOffset(),
                    deliveries.get(at))));
    return partitions;
  }

  private Map<Integer, Map<String, List<Integer>>> byLeader(Set<TopicPartition> partitions) {
    Map<Integer, Map<String, List<Integer>>> byLeader = new TreeMap<>();
    ClusterView view =
        cluster.describeTopics(
            partitions.stream().map(TopicPartition::topic).distinct().toList(), false);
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

  /**
   * Sends the tagged fields to the partitions' leaders. Returns each partition's response to the
   * last field.
   */
  private Map<TopicPartition, ByteBuffer> askLeaders(
      String group, Set<TopicPartition> partitions, List<RawTaggedField> fields) {
    Map<TopicPartition, ByteBuffer> found = new HashMap<>();
    byLeader(partitions).forEach((leader, led) -> askLeader(leader, group, led, fields, found));
    return found;
  }

  private void askLeader(
      int leader,
      String group,
      Map<String, List<Integer>> led,
      List<RawTaggedField> fields,
      Map<TopicPartition, ByteBuffer> found) {
    var topics =
        ByTopic.topics(
            led,
            (name, all) ->
                new DescribeShareGroupOffsetsRequestTopic().topicName(name).partitions(all));
    var request = offsetsRequest(group, topics).unknownTaggedFields(fields);
    try {
      byPartition(cluster.ask(leader, request, DescribeShareGroupOffsetsResponse.class))
          .forEach(
              (partition, state) ->
                  state.unknownTaggedFields().stream()
                      .filter(field -> field.tag() == fields.getLast().tag())
                      .forEach(it -> found.put(partition, it.bytes())));
    } catch (ClientException _) {
      silentLeaders.add(leader);
    }
  }

  private static DescribeShareGroupOffsetsRequest offsetsRequest(
      String group, @Nullable List<DescribeShareGroupOffsetsRequestTopic> topics) {
    return new DescribeShareGroupOffsetsRequest()
        .groups(List.of(new DescribeShareGroupOffsetsRequestGroup().groupId(group).topics(topics)))
        .unknownTaggedFields(List.of(OF_CONSOLE));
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
    TopicView topic = cluster.describeTopics(List.of(name), false).topic(name);
    if (topic == null || topic.partitions().isEmpty()) {
      return new Queues.DeadLetters(name, false, 0, true);
    }
    try {
      DeadLetterCounts.Count unsent = new DeadLetterResend(cluster, group, topic).unsent(counts);
      return new Queues.DeadLetters(name, true, unsent.letters(), unsent.isComplete());
    } catch (ClientException | BadRequestException _) {
      return new Queues.DeadLetters(name, true, UNKNOWN, true);
    }
  }
}
