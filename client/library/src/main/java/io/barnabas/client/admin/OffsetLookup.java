package io.barnabas.client.admin;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Leaders;
import io.barnabas.client.metadata.ByTopic;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsResponse;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds offsets: the first, the last, that of a time. Follows leaders that move.
 *
 * <pre>{@code
 * var ends = new OffsetLookup(cluster).find(Map.of(partition, OffsetSpec.LATEST), false);
 * }</pre>
 */
public final class OffsetLookup {
  private static final int CONSUMER_REPLICA_ID = -1;

  private final Cluster cluster;

  public OffsetLookup(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * The offsets asked for. Throws {@link ClientException} if one of them can't be told.
   *
   * @param readCommitted whether the latest offset is that of the last stable record
   */
  public Map<TopicPartition, ListedOffset> find(
      Map<TopicPartition, OffsetSpec> specs, boolean readCommitted) {
    Map<TopicPartition, ListedOffset> found = new HashMap<>();
    findEach(specs, readCommitted)
        .forEach((partition, outcome) -> found.put(partition, outcome.orThrow()));
    return found;
  }

  /** One kind of offset of each partition. Throws {@link ClientException} if one can't be told. */
  public SortedMap<TopicPartition, Long> findAll(
      Collection<TopicPartition> partitions, OffsetSpec spec) {
    Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
    partitions.forEach(partition -> specs.put(partition, spec));
    SortedMap<TopicPartition, Long> found = new TreeMap<>();
    find(specs, false).forEach((partition, listed) -> found.put(partition, listed.offset()));
    return found;
  }

  /**
   * The offset asked for of each partition, or why it can't be told.
   *
   * @param readCommitted whether the latest offset is that of the last stable record
   */
  public SortedMap<TopicPartition, Outcome<ListedOffset>> findEach(
      Map<TopicPartition, OffsetSpec> specs, boolean readCommitted) {
    return cluster.askLeaders(
        specs.keySet(), question(specs, readCommitted, cluster.config().requestTimeoutMs()));
  }

  /** One kind of offset of those partitions whose leaders, as some metadata has them, report it. */
  public Map<TopicPartition, Long> findAvailable(
      ClusterView known, Collection<TopicPartition> partitions, OffsetSpec spec) {
    Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
    partitions.forEach(partition -> specs.put(partition, spec));
    Map<TopicPartition, Long> found = new HashMap<>();
    cluster
        .askLeaders(known, partitions, question(specs, false, cluster.config().requestTimeoutMs()))
        .forEach(
            (partition, outcome) -> {
              if (outcome instanceof Outcome.Answered<ListedOffset>(ListedOffset listed)) {
                found.put(partition, listed.offset());
              }
            });
    return found;
  }

  /** The question itself, for code that runs on the client's loop and can't wait. */
  public static Leaders.Question<ListOffsetsResponse, ListedOffset> question(
      Map<TopicPartition, OffsetSpec> specs, boolean readCommitted, int timeoutMs) {
    return new Leaders.Question<>(
        topics ->
            new ListOffsetsRequest()
                .replicaId(CONSUMER_REPLICA_ID)
                .isolationLevel((byte) (readCommitted ? 1 : 0))
                .timeoutMs(timeoutMs)
                .topics(questions(topics, specs)),
        ListOffsetsResponse.class,
        OffsetLookup::outcomes);
  }

  private static List<ListOffsetsRequest.ListOffsetsTopic> questions(
      Map<String, List<TopicPartition>> topics, Map<TopicPartition, OffsetSpec> specs) {
    return ByTopic.topics(
        topics,
        (name, all) ->
            new ListOffsetsRequest.ListOffsetsTopic()
                .name(name)
                .partitions(all.stream().map(one -> partition(one, specs)).toList()));
  }

  private static ListOffsetsRequest.ListOffsetsPartition partition(
      TopicPartition partition, Map<TopicPartition, OffsetSpec> specs) {
    OffsetSpec spec = specs.getOrDefault(partition, OffsetSpec.LATEST);
    return new ListOffsetsRequest.ListOffsetsPartition()
        .partitionIndex(partition.partition())
        .timestamp(spec.timestamp());
  }

  private static Map<TopicPartition, Outcome<ListedOffset>> outcomes(ListOffsetsResponse response) {
    Map<TopicPartition, Outcome<ListedOffset>> outcomes = new HashMap<>();
    for (ListOffsetsResponse.ListOffsetsTopicResponse topic : response.topics()) {
      for (ListOffsetsResponse.ListOffsetsPartitionResponse answer : topic.partitions()) {
        outcomes.put(
            new TopicPartition(topic.name(), answer.partitionIndex()),
            Outcome.of(
                answer.errorCode(),
                () -> new ListedOffset(answer.offset(), answer.timestamp(), answer.leaderEpoch())));
      }
    }
    return outcomes;
  }
}
