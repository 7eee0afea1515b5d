package io.barnabas.broker.metrics;

import io.barnabas.broker.partition.ReplicatedBytes;
import io.barnabas.environment.Shard;
import io.barnabas.observability.status.RequestFigures;
import io.barnabas.observability.status.Traffic;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.replication.fetch.FetchSessions;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Counts what the connections of one shard do. To be used on the shard; nothing is shared. */
public final class ShardMetrics {
  private static final int MIN_PRUNE_AT = 256;

  private final Shard shard;
  private final Predicate<String> exists;
  private int pruneAt = MIN_PRUNE_AT;
  private final Map<ApiKey, RequestTimes> requests = new EnumMap<>(ApiKey.class);
  private final Map<String, TopicCounters> topics = new HashMap<>();
  private final TopicCounters allTopics = new TopicCounters();
  private final Map<RequestKind, PhaseTimes> phases = new EnumMap<>(RequestKind.class);
  private final Map<ApiKey, RecentSamples> conversions = new EnumMap<>(ApiKey.class);
  private final Map<Sum, Long> sums = new EnumMap<>(Sum.class);
  private final ReplicatedBytes replicatedOut = new ReplicatedBytes();
  private final Map<ApiKey, ErrorCounts> errors = new EnumMap<>(ApiKey.class);
  private final Map<String, ConnectionCounts> listeners = new HashMap<>();
  private long queuedRequests;
  private ShardMetrics appends = this;
  private @Nullable FetchSessions fetchSessions;

  /** Counters whose topics nobody asks for: they are dropped when there are many. */
  public ShardMetrics(Shard shard) {
    this(shard, _ -> false);
  }

  /** Counters that are kept for as long as their topic exists. */
  public ShardMetrics(Shard shard, Predicate<String> exists) {
    this.exists = exists;
    this.shard = shard;
  }

  /** Counters for the console: its writes count here, and what it reads for itself nowhere. */
  public ShardMetrics ofAppendsOnly() {
    ShardMetrics own = new ShardMetrics(shard);
    own.appends = this;
    return own;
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

  /** Takes the error codes of an API's responses. */
  public IntConsumer errorsOf(ApiKey api) {
    return errors.computeIfAbsent(api, _ -> new ErrorCounts());
  }

  /** So many more requests have been read and wait for their handler, or fewer. */
  public void onQueued(int requestCount) {
    queuedRequests += requestCount;
  }

  /** Reports these sessions, which are the shard's, from now on. */
  public void watch(FetchSessions sessions) {
    fetchSessions = sessions;
  }

  ConnectionCounts connectionsOf(String listener) {
    return listeners.computeIfAbsent(listener, _ -> new ConnectionCounts(nowNs()));
  }

  /** A node's controller has counters of its own, of which only these join the broker's. */
  public void addConnectionsTo(Totals totals) {
    listeners.forEach(
        (listener, counts) ->
            totals.addConnections(listener, shard.index(), counts.snapshot(nowNs())));
  }

  /** The shard's monotonic time. */
  public long nowNs() {
    return shard.clock().monotonicNs();
  }

  /** Beside {@link #onRequest}, for the requests that are measured in detail. */
  public void onPhases(RequestKind kind, short version, RequestPhases measured) {
    long nowNs = nowNs();
    PhaseTimes times = phases.get(kind);
    if (times == null) {
      times = new PhaseTimes(kind, nowNs);
      phases.put(kind, times);
    }
    times.add(version, measured, nowNs);
  }

  /** Records in message format v0 or v1 were converted for the log. */
  public void onProduceConverted(long records, long startNs) {
    count(Sum.PRODUCE_CONVERSIONS, records);
    conversionsOf(ApiKey.PRODUCE).addDuration(nowNs() - startNs, nowNs());
  }

  /** Records were converted for an old consumer. */
  public void onFetchConverted(long records, long startNs) {
    count(Sum.FETCH_CONVERSIONS, records);
    conversionsOf(ApiKey.FETCH).addDuration(nowNs() - startNs, nowNs());
  }

  private RecentSamples conversionsOf(ApiKey api) {
    return conversions.computeIfAbsent(api, _ -> RecentSamples.ofDurations(nowNs()));
  }

  /** Counts why a batch was refused, where Kafka has a metric for that. */
  public void onRejected(Throwable cause, long bytes) {
    if (cause instanceof RefusedException refused
        && (refused.error() == ErrorCode.MESSAGE_TOO_LARGE
            || refused.error() == ErrorCode.RECORD_LIST_TOO_LARGE)) {
      count(Sum.BYTES_REJECTED, bytes);
    }
    if (cause instanceof InvalidBatchException invalid) {
      switch (invalid.defect()) {
        case CRC -> count(Sum.INVALID_CRC, 1);
        case MAGIC -> count(Sum.INVALID_MAGIC, 1);
        case OFFSET_OR_SEQUENCE -> count(Sum.INVALID_OFFSET, 1);
        case NO_KEY -> count(Sum.NO_KEY, 1);
        case OTHER -> {}
      }
    }
  }

  /** A connection was closed because it did not re-authenticate. */
  public void onSessionExpired() {
    count(Sum.EXPIRED_CONNECTIONS, 1);
  }

  private void count(Sum sum, long amount) {
    sums.merge(sum, amount, Long::sum);
  }

  /** A follower got this much of a partition. As in Kafka, that is no part of BytesOutPerSec. */
  public void onReplicated(String topic, long bytes, boolean isReassignment) {
    onRead(topic, 0);
    replicatedOut.add(bytes, isReassignment);
  }

  /** A client's batch is in the log of a partition. */
  public void onAppended(String topic, long messages, long bytes) {
    appends.allTopics.appended(messages, bytes);
    appends.of(topic).appended(messages, bytes);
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
  public void keepOnly(Collection<String> existing) {
    topics.keySet().retainAll(existing);
  }

  /** A copy of everything, for another thread. */
  public Totals totals() {
    long nowNs = nowNs();
    Totals totals = new Totals();
    totals.requests.putAll(requests());
    totals.topics.putAll(topics());
    totals.allTopics = allTopics();
    phases.forEach(
        (kind, times) -> {
          times.addTo(totals, kind.label, nowNs);
          if (kind.api == ApiKey.FETCH) {
            times.addTo(totals, ApiKey.FETCH.apiName(), nowNs);
            totals.fetches.put(kind.label, times.total(nowNs));
          }
        });
    for (ApiKey api : List.of(ApiKey.PRODUCE, ApiKey.FETCH)) {
      totals.add("MessageConversionsTimeMs", api.apiName(), conversionsOf(api).snapshot(nowNs));
    }
    sums.forEach(totals::add);
    errors.forEach((api, counts) -> counts.addTo(totals, api));
    addConnectionsTo(totals);
    totals.add(Sum.QUEUED_REQUESTS, queuedRequests);
    if (fetchSessions != null) {
      totals.add(Sum.FETCH_SESSIONS, fetchSessions.size());
      totals.add(Sum.FETCH_SESSION_PARTITIONS, fetchSessions.partitionCount());
      totals.add(Sum.FETCH_SESSION_EVICTIONS, fetchSessions.evictions());
    }
    totals.add(Sum.REPLICATION_OUT, replicatedOut.all());
    totals.add(Sum.REASSIGNMENT_OUT, replicatedOut.reassigned());
    return totals;
  }

  /** The requests so far, by Kafka's name for the API. */
  Map<String, RequestFigures> requests() {
    long nowNs = shard.clock().monotonicNs();
    Map<String, RequestFigures> figures = new HashMap<>();
    requests.forEach((api, times) -> figures.put(api.apiName(), times.figures(nowNs)));
    return figures;
  }

  public Map<String, Traffic> topics() {
    Map<String, Traffic> figures = new HashMap<>();
    topics.forEach((topic, counters) -> figures.put(topic, counters.figures()));
    return figures;
  }

  public Traffic allTopics() {
    return allTopics.figures();
  }
}
