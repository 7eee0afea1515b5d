package io.barnabas.broker.metrics;

import io.barnabas.console.figures.RequestFigures;
import io.barnabas.console.figures.Traffic;
import io.barnabas.environment.Shard;
import io.barnabas.protocol.ApiKey;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Counts what the connections of one shard do. To be used on the shard; nothing is shared. */
public final class ShardMetrics {
  private static final int MIN_PRUNE_AT = 256;

  private final Shard shard;
  private final Predicate<String> exists;
  private int pruneAt = MIN_PRUNE_AT;
  private final Map<ApiKey, RequestTimes> requests = new EnumMap<>(ApiKey.class);
  private final Map<String, TopicCounters> topics = new HashMap<>();
  private final TopicCounters allTopics = new TopicCounters();

  /** Counters whose topics nobody asks for: they are dropped when there are many. */
  public ShardMetrics(Shard shard) {
    this(shard, _ -> false);
  }

  /** Counters that are kept for as long as their topic exists. */
  ShardMetrics(Shard shard, Predicate<String> exists) {
    this.exists = exists;
    this.shard = shard;
  }

  /** A request has been answered, or ended without an answer. */
  public void onRequest(ApiKey api, short version, long receivedNs) {
    long nowNs = shard.clock().monotonicNs();
    RequestTimes times = requests.get(api);
    if (times == null) {
      times = new RequestTimes(api, nowNs);
      requests.put(api, times);
    }
    times.add(version, nowNs - receivedNs, nowNs);
  }

  /** A client's batch is in the log of a partition. */
  public void onAppended(String topic, long messages, long bytes) {
    allTopics.appended(messages, bytes);
    of(topic).appended(messages, bytes);
  }

  /** A client's batch was refused. */
  public void onAppendFailed(String topic) {
    allTopics.appendFailed();
    of(topic).appendFailed();
  }

  /** A client got this much of a partition, perhaps nothing. */
  public void onRead(String topic, long bytes) {
    allTopics.read(bytes);
    of(topic).read(bytes);
  }

  /** A client could not read a partition. */
  public void onReadFailed(String topic) {
    allTopics.readFailed();
    of(topic).readFailed();
  }

  private TopicCounters of(String topic) {
    TopicCounters counters = topics.get(topic);
    if (counters == null) {
      if (topics.size() >= pruneAt) {
        topics.keySet().removeIf(exists.negate());
        pruneAt = MIN_PRUNE_AT + topics.size() * 5 / 4;
      }
      counters = new TopicCounters();
      topics.put(topic, counters);
    }
    return counters;
  }

  /** Forgets the topics that are gone. */
  void keepOnly(Collection<String> existing) {
    topics.keySet().retainAll(existing);
  }

  /** The requests so far, by Kafka's name for the API. */
  Map<String, RequestFigures> requests() {
    long nowNs = shard.clock().monotonicNs();
    Map<String, RequestFigures> figures = new HashMap<>();
    requests.forEach((api, times) -> figures.put(api.apiName(), times.figures(nowNs)));
    return figures;
  }

  Map<String, Traffic> topics() {
    Map<String, Traffic> figures = new HashMap<>();
    topics.forEach((topic, counters) -> figures.put(topic, counters.figures()));
    return figures;
  }

  Traffic allTopics() {
    return allTopics.figures();
  }
}
