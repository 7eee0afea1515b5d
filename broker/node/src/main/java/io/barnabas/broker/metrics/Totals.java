package io.barnabas.broker.metrics;

import io.barnabas.observability.metrics.MetricWriter;
import io.barnabas.observability.metrics.Samples;
import io.barnabas.observability.status.GroupCount;
import io.barnabas.observability.status.PartitionFigures;
import io.barnabas.observability.status.RequestFigures;
import io.barnabas.observability.status.Traffic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The counts of one shard, or the sum of several shards' counts. Not thread-safe. */
public final class Totals {
  public final Map<String, RequestFigures> requests = new HashMap<>();
  public final Map<String, RequestFigures> fetches = new HashMap<>();
  public final Map<String, Traffic> topics = new HashMap<>();
  public final List<PartitionFigures> partitions = new ArrayList<>();
  public final List<GroupCount> groups = new ArrayList<>();

  /** Partitions of the offsets topic, by their state. */
  public final Map<String, Integer> coordinators = new TreeMap<>();

  /** The directory of each log whose compaction has failed permanently. */
  public final List<Path> uncleanable = new ArrayList<>();

  public Traffic allTopics = Traffic.NONE;
  public long maxLag;
  private final Map<Sum, Long> sums = new EnumMap<>(Sum.class);

  /** Keyed by metric name, then by request name. */
  private final Map<String, Map<String, Samples>> phases = new TreeMap<>();

  /** Keyed by request name, then by error name. */
  private final Map<String, Map<String, Long>> errors = new TreeMap<>();

  /** Keyed by attribute, then by Kafka's listener and networkProcessor labels. */
  private final Map<String, Map<List<String>, Number>> connections = new TreeMap<>();

  void addErrors(String request, String error, long count) {
    errors.computeIfAbsent(request, _ -> new TreeMap<>()).merge(error, count, Long::sum);
  }

  void addConnections(String listener, int shard, Map<String, Number> attributes) {
    List<String> labels =
        List.of("listener", listener, "networkProcessor", Integer.toString(shard));
    attributes.forEach((name, value) -> connectionsBy(name).put(labels, value));
  }

  private Map<List<String>, Number> connectionsBy(String attribute) {
    return connections.computeIfAbsent(attribute, _ -> new LinkedHashMap<>());
  }

  public void add(Sum sum, long value) {
    sums.merge(sum, value, Long::sum);
  }

  void add(String metric, String request, Samples samples) {
    phases.computeIfAbsent(metric, _ -> new TreeMap<>()).merge(request, samples, Samples::plus);
  }

  public void add(Totals other) {
    other.requests.forEach((api, it) -> requests.merge(api, it, RequestFigures::plus));
    other.fetches.forEach((kind, it) -> fetches.merge(kind, it, RequestFigures::plus));
    other.topics.forEach((topic, it) -> topics.merge(topic, it, Traffic::plus));
    partitions.addAll(other.partitions);
    groups.addAll(other.groups);
    other.coordinators.forEach((state, count) -> coordinators.merge(state, count, Integer::sum));
    allTopics = allTopics.plus(other.allTopics);
    maxLag = Math.max(maxLag, other.maxLag);
    other.sums.forEach(this::add);
    uncleanable.addAll(other.uncleanable);
    other.errors.forEach((api, it) -> it.forEach((error, count) -> addErrors(api, error, count)));
    other.connections.forEach((attribute, values) -> connectionsBy(attribute).putAll(values));
    other.phases.forEach(
        (metric, byRequest) -> byRequest.forEach((request, it) -> add(metric, request, it)));
  }

  /**
   * Writes the metrics that {@link io.barnabas.observability.status.BrokerFigures} does not
   * contain.
   */
  public void writeTo(MetricWriter out, boolean isBroker) {
    phases.forEach(
        (metric, byRequest) ->
            byRequest.forEach(
                (request, it) ->
                    out.histogram(MetricTypes.REQUESTS, metric, it, "request", request)));
    errors.forEach(
        (api, byError) ->
            byError.forEach(
                (error, count) ->
                    out.meter(
                        MetricTypes.REQUESTS,
                        "ErrorsPerSec",
                        count,
                        "requests",
                        List.of("request", api, "error", error))));
    connections.forEach(
        (attribute, values) ->
            values.forEach(
                (labels, value) ->
                    out.attribute(
                        MetricTypes.CONNECTIONS, attribute, value, labels.toArray(String[]::new))));
    Stream.of(Sum.values())
        .filter(sum -> isBroker || !sum.isOfBrokersOnly())
        .forEach(sum -> sum.write(out, sums.getOrDefault(sum, 0L)));
    if (isBroker) {
      out.gauge(MetricTypes.FETCHERS, "MaxLag", maxLag, "clientId", "Replica");
      coordinators.forEach(
          (state, count) ->
              out.attribute(MetricTypes.COORDINATOR, "num-partitions", count, "state", state));
    }
  }
}
