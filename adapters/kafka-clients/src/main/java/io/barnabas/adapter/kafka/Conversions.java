package io.barnabas.adapter.kafka;

import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Says the same in Kafka's classes and in ours. */
final class Conversions {
  private Conversions() {}

  static io.barnabas.client.TopicPartition ours(TopicPartition partition) {
    return new io.barnabas.client.TopicPartition(partition.topic(), partition.partition());
  }

  static Set<io.barnabas.client.TopicPartition> ours(Collection<TopicPartition> partitions) {
    return partitions.stream()
        .map(Conversions::ours)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  static TopicPartition kafkas(io.barnabas.client.TopicPartition partition) {
    return new TopicPartition(partition.topic(), partition.partition());
  }

  static Set<TopicPartition> kafkas(Collection<io.barnabas.client.TopicPartition> partitions) {
    return partitions.stream().map(Conversions::kafkas).collect(Collectors.toSet());
  }

  static Map<io.barnabas.client.TopicPartition, CommittedOffset> ours(
      Map<TopicPartition, OffsetAndMetadata> offsets) {
    Map<io.barnabas.client.TopicPartition, CommittedOffset> converted = new HashMap<>();
    offsets.forEach(
        (partition, offset) ->
            converted.put(
                ours(partition),
                new CommittedOffset(
                    offset.offset(), offset.leaderEpoch().orElse(-1), offset.metadata())));
    return converted;
  }

  static Map<TopicPartition, OffsetAndMetadata> kafkas(
      Map<io.barnabas.client.TopicPartition, CommittedOffset> offsets) {
    Map<TopicPartition, OffsetAndMetadata> converted = new HashMap<>();
    offsets.forEach((partition, offset) -> converted.put(kafkas(partition), kafkas(offset)));
    return converted;
  }

  private static OffsetAndMetadata kafkas(CommittedOffset offset) {
    Optional<Integer> epoch =
        offset.leaderEpoch() < 0 ? Optional.empty() : Optional.of(offset.leaderEpoch());
    return new OffsetAndMetadata(offset.offset(), epoch, offset.metadata());
  }

  static List<RecordHeader> ours(Headers headers) {
    List<RecordHeader> converted = new ArrayList<>();
    for (Header header : headers) {
      byte[] value = header.value();
      converted.add(new RecordHeader(header.key(), value == null ? null : ByteBuffer.wrap(value)));
    }
    return converted;
  }

  static Headers kafkas(List<RecordHeader> headers) {
    RecordHeaders converted = new RecordHeaders();
    headers.forEach(header -> converted.add(header.key(), bytes(header.value())));
    return converted;
  }

  private static byte @Nullable [] bytes(@Nullable ByteBuffer buffer) {
    return buffer == null ? null : Utils.toArray(buffer.duplicate());
  }

  static List<PartitionInfo> partitions(ClusterView cluster, TopicView topic) {
    return topic.partitions().stream()
        .map(
            partition ->
                new PartitionInfo(
                    topic.name(),
                    partition.index(),
                    node(cluster, partition),
                    nodes(cluster, partition.replicas()),
                    nodes(cluster, partition.inSyncReplicas())))
        .toList();
  }

  /** The cluster with some topics, as partitioners and assignors see it. */
  static Cluster kafkas(ClusterView cluster, Collection<TopicView> topics) {
    List<Node> nodes = cluster.nodes().keySet().stream().map(id -> node(cluster, id)).toList();
    return new Cluster(
        cluster.clusterId(),
        nodes,
        topics.stream().flatMap(topic -> partitions(cluster, topic).stream()).toList(),
        Set.of(),
        Set.of());
  }

  @SuppressWarnings("removal") // there is no other constructor yet
  static ConsumerGroupMetadata kafkas(String group, Committer member) {
    return new ConsumerGroupMetadata(
        group,
        member.generationOrEpoch(),
        member.memberId(),
        Optional.ofNullable(member.instanceId()));
  }

  static Duration checked(Duration timeout) {
    if (timeout.isNegative()) {
      throw new IllegalArgumentException("the timeout is negative: " + timeout);
    }
    return timeout;
  }

  private static @Nullable Node node(ClusterView cluster, PartitionView partition) {
    return partition.hasLeader() ? node(cluster, partition.leaderId()) : null;
  }

  private static Node[] nodes(ClusterView cluster, List<Integer> ids) {
    return ids.stream().map(id -> node(cluster, id)).toArray(Node[]::new);
  }

  private static Node node(ClusterView cluster, int id) {
    io.barnabas.client.metadata.Node node = cluster.nodes().get(id);
    return node == null
        ? new Node(id, "", -1)
        : new Node(id, node.address().host(), node.address().port(), node.rack());
  }
}
