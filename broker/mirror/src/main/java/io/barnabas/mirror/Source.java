package io.barnabas.mirror;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.mirrorsource.SourceCluster;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.channel.Fetches;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.barnabas.protocol.mirror.MirrorDescription;
import io.barnabas.protocol.mirror.MirrorTopicDescription;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.protocol.mirror.OffsetSpan;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.replication.FetchedBatches;
import io.barnabas.replication.LogBound;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** A view of the source cluster, based on one Metadata response. Confined to the home shard. */
final class Source {
  private static final int MARKER_BYTES = 80;
  private static final int MAX_MARKERS = 10_000;

  private final Shard shard;
  private final SourceCluster cluster;
  private final MetadataResponse metadata;
  private final Map<String, MetadataResponseTopic> topics = new LinkedHashMap<>();
  private final Map<TopicPartition, MetadataResponsePartition> partitions = new HashMap<>();
  private final Map<Integer, CompletionStage<ApiVersionsResponse>> versions = new HashMap<>();

  private Source(Shard shard, SourceCluster cluster, MetadataResponse metadata) {
    this.shard = shard;
    this.cluster = cluster;
    this.metadata = metadata;
    metadata.topics().forEach(it -> topics.put(String.valueOf(it.name()), it));
  }

  /** Fetches the metadata of the given topics, or of all topics if {@code topics} is null. */
  static CompletionStage<Source> of(
      Shard shard, SourceCluster cluster, @Nullable Collection<String> topics) {
    return cluster.metadata(topics).thenApply(it -> new Source(shard, cluster, it));
  }

  String clusterId() {
    return Objects.requireNonNullElse(metadata.clusterId(), "");
  }

  /**
   * Compares broker addresses too, because clusters created from the same template share a cluster
   * id.
   */
  boolean isSameCluster(ClusterImage image) {
    return clusterId().equals(image.clusterId())
        && metadata.brokers().stream()
            .allMatch(
                theirs ->
                    image.brokers().values().stream()
                        .flatMap(it -> it.endpoints().stream())
                        .anyMatch(
                            it -> it.host().equals(theirs.host()) && it.port() == theirs.port()));
  }

  /**
   * Lists the source's current and former mirror topics. Fails with a {@link RefusedException}
   * unless the source runs Barnabas and grants the link's user DescribeConfigs on the cluster.
   */
  CompletionStage<List<MirrorTopicDescription>> mirrors() {
    return mirrorsOf(cluster);
  }

  static CompletionStage<List<MirrorTopicDescription>> mirrorsOf(SourceCluster cluster) {
    return cluster
        .ask(
            SourceCluster.ANY,
            MirrorWire.describe(MirrorWire.ALL_LINKS, MirrorDescription.Part.TOPICS),
            ApiKey.DESCRIBE_CONFIGS.highestVersion(),
            DescribeConfigsResponse.class)
        .thenApply(response -> MirrorWire.description(response).topics());
  }

  List<Integer> brokers() {
    return metadata.brokers().stream().map(MetadataResponseBroker::nodeId).toList();
  }

  /** Includes topics that have an error code. */
  Map<String, MetadataResponseTopic> topics() {
    return topics;
  }

  /**
   * Returns the mirror's source topic, or empty if that topic is deleted, hidden from the user, or
   * recreated.
   */
  Optional<MetadataResponseTopic> originOf(MirrorTopic mirror) {
    return Optional.ofNullable(topics.get(mirror.name()))
        .filter(it -> it.errorCode() == ErrorCode.NONE.code())
        .filter(
            it ->
                it.topicId().equals(mirror.sourceTopicId())
                    || it.topicId().equals(Uuid.ZERO)
                    || mirror.sourceTopicId().equals(Uuid.ZERO));
  }

  /** Completes with the highest version of the API that the broker supports, or -1 for none. */
  CompletionStage<Integer> version(int broker, ApiKey api) {
    return versions
        .computeIfAbsent(
            broker, _ -> ask(broker, new ApiVersionsRequest(), 0, ApiVersionsResponse.class))
        .thenApply(served -> SourceCluster.versionOf(api, served));
  }

  /** Returns null if the source does not have the partition. */
  @Nullable MetadataResponsePartition partition(TopicPartition name) {
    if (partitions.isEmpty()) {
      topics.forEach(
          (topic, found) ->
              found
                  .partitions()
                  .forEach(
                      it -> partitions.put(new TopicPartition(topic, it.partitionIndex()), it)));
    }
    return partitions.get(name);
  }

  /** Omits items whose partition has no leader. */
  <T> Map<Integer, List<T>> byLeader(Collection<T> items, Function<T, TopicPartition> nameOf) {
    Map<Integer, List<T>> byLeader = new TreeMap<>();
    for (T item : items) {
      MetadataResponsePartition found = partition(nameOf.apply(item));
      if (found != null && found.leaderId() >= 0) {
        byLeader.computeIfAbsent(found.leaderId(), _ -> new ArrayList<>()).add(item);
      }
    }
    return byLeader;
  }

  /** Returns -1 for old brokers, which may report a stale leader epoch (KAFKA-9212). */
  int leaderEpoch(TopicPartition name) {
    boolean hasId = !Objects.requireNonNull(topics.get(name.topic())).topicId().equals(Uuid.ZERO);
    return hasId ? Objects.requireNonNull(partition(name)).leaderEpoch() : -1;
  }

  /** Omits partitions for which no leader returns an offset. */
  CompletionStage<Map<TopicPartition, Long>> offsets(
      LogBound bound, Collection<TopicPartition> names) {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    return Stages.all(
            byLeader(names, it -> it).entrySet(),
            led ->
                ask(
                        led.getKey(),
                        bound.request(led.getValue(), this::leaderEpoch),
                        ApiKey.LIST_OFFSETS.highestVersion(),
                        ListOffsetsResponse.class)
                    .thenAccept(response -> response.topics().forEach(it -> note(it, offsets))))
        .thenApply(_ -> offsets);
  }

  private static void note(
      ListOffsetsResponse.ListOffsetsTopicResponse topic, Map<TopicPartition, Long> offsets) {
    topic.partitions().stream()
        .filter(it -> it.errorCode() == ErrorCode.NONE.code() && it.offset() >= 0)
        .forEach(
            it -> offsets.put(new TopicPartition(topic.name(), it.partitionIndex()), it.offset()));
  }

  /** Builds a request for the given topic configs, or for all configs if {@code keys} is null. */
  static DescribeConfigsRequest configRequest(List<String> topics, @Nullable List<String> keys) {
    return new DescribeConfigsRequest()
        .resources(
            topics.stream()
                .map(
                    it ->
                        new DescribeConfigsResource()
                            .resourceType(ConfigResource.Type.TOPIC.id())
                            .resourceName(it)
                            .configurationKeys(keys))
                .toList());
  }

  /**
   * Completes with whether the span holds only transaction markers; false if this cannot be
   * verified.
   */
  CompletionStage<Boolean> hasOnlyMarkers(OffsetSpan span) {
    var name = new TopicPartition(span.topic(), span.partition());
    MetadataResponsePartition found = partition(name);
    long count = span.toOffset() - span.fromOffset();
    if (found == null || count > MAX_MARKERS) {
      return CompletableFuture.completedStage(false);
    }
    List<FetchRequest.FetchTopic> wanted = new ArrayList<>();
    Fetches.add(
        wanted,
        Uuid.ZERO,
        span.topic(),
        Fetches.at(span.partition(), span.fromOffset(), (int) count * MARKER_BYTES));
    return ask(
            found.leaderId(),
            new FetchRequest().topics(wanted),
            RecordComparison.VERSION_WITH_NAMES,
            FetchResponse.class)
        .thenApply(response -> behindMarkers(response, span.fromOffset()))
        .exceptionally(recovery(_ -> span.fromOffset()))
        .thenCompose(
            next ->
                // A fetch stops at the end of a segment, so continue from there.
                next > span.fromOffset() && next < span.toOffset()
                    ? hasOnlyMarkers(span.from(next))
                    : CompletableFuture.completedStage(next >= span.toOffset()));
  }

  /** Completes with the error of a fetch at this offset, which is NONE if the user may read. */
  CompletionStage<ErrorCode> probeFetch(TopicPartition name, long offset) {
    var request = Fetches.of(Uuid.ZERO, name.topic(), Fetches.at(name.partition(), offset, 1));
    return ask(
            Objects.requireNonNull(partition(name)).leaderId(),
            request,
            RecordComparison.VERSION_WITH_NAMES,
            FetchResponse.class)
        .thenApply(
            response ->
                response.responses().stream()
                    .flatMap(it -> it.partitions().stream())
                    .map(it -> Responses.error(it.errorCode()))
                    .findFirst()
                    .orElse(Responses.error(response.errorCode())));
  }

  private static long behindMarkers(FetchResponse response, long fromOffset) {
    long next = fromOffset;
    for (var topic : response.responses()) {
      for (var data : topic.partitions()) {
        for (RecordBatch batch : RecordBatches.whole(FetchedBatches.whole(data))) {
          if (batch.magic() < RecordBatch.MAGIC_V2 || !batch.isControl()) {
            return next;
          }
          next = batch.nextOffset();
        }
      }
    }
    return next;
  }

  /** The topic must exist at the source. */
  List<TopicPartition> partitionsOf(String topic) {
    return Objects.requireNonNull(topics.get(topic)).partitions().stream()
        .map(it -> new TopicPartition(topic, it.partitionIndex()))
        .sorted(Comparator.comparingInt(TopicPartition::partition))
        .toList();
  }

  <R extends Message> CompletionStage<R> ask(
      int broker, Message request, int highestVersion, Class<R> type) {
    return cluster.ask(broker, request, (short) highestVersion, type);
  }

  <R extends Message> CompletionStage<R> ask(ApiKey api, Message request, Class<R> type) {
    return ask(SourceCluster.ANY, api, request, type);
  }

  /** Fails with UNSUPPORTED_VERSION where the source lacks the API. */
  <R extends Message> CompletionStage<R> ask(
      int broker, ApiKey api, Message request, Class<R> type) {
    return version(broker, api)
        .thenCompose(
            version -> {
              if (version < 0) {
                throw new RefusedException(
                    ErrorCode.UNSUPPORTED_VERSION, "the source does not serve " + api);
              }
              return ask(broker, request, api.highestVersion(), type);
            });
  }

  /**
   * Processes one batch at a time, which limits response sizes and lets the shard do other work.
   */
  <T> CompletionStage<Void> inBatches(
      Collection<T> items, int size, Function<List<T>, CompletionStage<?>> work) {
    return Stages.each(shard, items.stream().gather(Gatherers.windowFixed(size)).toList(), 1, work);
  }
}
