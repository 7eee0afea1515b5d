package io.barnabas.broker.metrics;

import io.barnabas.console.figures.GroupCount;
import io.barnabas.console.figures.PartitionFigures;
import io.barnabas.console.figures.RequestFigures;
import io.barnabas.console.figures.Traffic;
import io.barnabas.observability.metrics.MetricWriter;
import io.barnabas.observability.metrics.Samples;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What one shard has counted, or several together. Used by one thread at a time. */
final class Totals {
  final Map<String, RequestFigures> requests = new HashMap<>();
  final Map<String, RequestFigures> fetches = new HashMap<>();
  final Map<String, Traffic> topics = new HashMap<>();
  final List<PartitionFigures> partitions = new ArrayList<>();
  final List<GroupCount> groups = new ArrayList<>();

  /** Partitions of the offsets topic, by their state. */
  final Map<String, Integer> coordinators = new TreeMap<>();

  Traffic allTopics = Traffic.NONE;
  long maxLag;
  private final Map<Sum, Long> sums = new EnumMap<>(Sum.class);

  /** By the metric's name, then by the request's. */
  private final Map<String, Map<String, Samples>> phases = new TreeMap<>();

  void add(Sum sum, long value) {
    sums.merge(sum, value, Long::sum);
  }

  void add(String metric, String request, Samples samples) {
    phases.computeIfAbsent(metric, _ -> new TreeMap<>()).merge(request, samples, Samples::plus);
  }

  void add(Totals other) {
    other.requests.forEach((api, it) -> requests.merge(api, it, RequestFigures::plus));
    other.fetches.forEach((kind, it) -> fetches.merge(kind, it, RequestFigures::plus));
    other.topics.forEach((topic, it) -> topics.merge(topic, it, Traffic::plus));
    partitions.addAll(other.partitions);
    groups.addAll(other.groups);
    other.coordinators.forEach((state, count) -> coordinators.merge(state, count, Integer::sum));
    allTopics = allTopics.plus(other.allTopics);
    maxLag = Math.max(maxLag, other.maxLag);
    other.sums.forEach(this::add);
    other.phases.forEach(
        (metric, byRequest) -> byRequest.forEach((request, it) -> add(metric, request, it)));
  }

  /** Writes what {@link io.barnabas.console.figures.BrokerFigures} has no place for. */
  void writeTo(MetricWriter out, boolean isBroker) {
    phases.forEach(
        (metric, byRequest) ->
            byRequest.forEach(
                (request, it) ->
                    out.histogram(MetricTypes.REQUESTS, metric, it, "request", request)));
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
