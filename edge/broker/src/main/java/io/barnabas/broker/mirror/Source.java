package io.barnabas.broker.mirror;

import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.ApiVersionsResponse.ApiVersion;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.mirror.SourceCluster;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** The source cluster as one metadata response shows it. Home shard. */
final class Source {
  private final Shard shard;
  private final SourceCluster cluster;
  private final MetadataResponse metadata;
  private final Map<String, MetadataResponseTopic> topics = new LinkedHashMap<>();
  private final Map<Integer, CompletionStage<ApiVersionsResponse>> versions = new HashMap<>();

  Source(Shard shard, SourceCluster cluster, MetadataResponse metadata) {
    this.shard = shard;
    this.cluster = cluster;
    this.metadata = metadata;
    metadata.topics().forEach(it -> topics.put(String.valueOf(it.name()), it));
  }

  String clusterId() {
    return Objects.requireNonNullElse(metadata.clusterId(), "");
  }

  /** The id alone does not tell: clusters that are set up from one template share it. */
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

  List<Integer> brokers() {
    return metadata.brokers().stream().map(MetadataResponseBroker::nodeId).toList();
  }

  /** With those that have an error. */
  Map<String, MetadataResponseTopic> topics() {
    return topics;
  }

  /** Empty if it is gone or hidden, or another topic has taken its name. */
  Optional<MetadataResponseTopic> originOf(MirrorTopic mirror) {
    return Optional.ofNullable(topics.get(mirror.name()))
        .filter(it -> it.errorCode() == ErrorCode.NONE.code())
        .filter(
            it ->
                it.topicId().equals(mirror.sourceTopicId())
                    || it.topicId().equals(Uuid.ZERO)
                    || mirror.sourceTopicId().equals(Uuid.ZERO));
  }

  /** The highest that a broker serves; -1 for none. */
  CompletionStage<Integer> version(int broker, ApiKey api) {
    return versions
        .computeIfAbsent(
            broker, _ -> ask(broker, new ApiVersionsRequest(), 0, ApiVersionsResponse.class))
        .thenApply(
            served ->
                served.apiKeys().stream()
                    .filter(it -> it.apiKey() == api.id())
                    .mapToInt(ApiVersion::maxVersion)
                    .max()
                    .orElse(-1));
  }

  <R extends Message> CompletionStage<R> ask(
      int broker, Message request, int highestVersion, Class<R> type) {
    return cluster.ask(broker, request, (short) highestVersion, type);
  }

  /** Asks any broker; fails with UNSUPPORTED_VERSION where the source lacks the API. */
  <R extends Message> CompletionStage<R> ask(ApiKey api, Message request, Class<R> type) {
    return version(SourceCluster.ANY, api)
        .thenCompose(
            version -> {
              if (version < 0) {
                throw new RefusedException(
                    ErrorCode.UNSUPPORTED_VERSION, "the source does not serve " + api);
              }
              return ask(SourceCluster.ANY, request, api.highestVersion(), type);
            });
  }

  /** One batch at a time, which bounds responses and lets the shard do other work. */
  <T> CompletionStage<Void> inBatches(
      Collection<T> items, int size, Function<List<T>, CompletionStage<?>> work) {
    return Stages.each(shard, items.stream().gather(Gatherers.windowFixed(size)).toList(), 1, work);
  }
}
