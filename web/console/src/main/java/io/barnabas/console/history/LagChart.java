package io.barnabas.console.history;

import io.barnabas.console.group.PartitionLag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Builds a group's lag series from its history rows, which are not evenly spaced in time. */
final class LagChart {
  /**
   * A long series is reduced to this many time slices, which is enough for a chart. Each slice
   * keeps its first and last point.
   */
  private static final int SLICES = 300;

  private record Lag(long messages, long ms) {}

  private final NavigableMap<Long, Map<String, Lag>> points = new TreeMap<>();

  void add(long atMs, String topic, int partition, long messages, long ms) {
    points
        .computeIfAbsent(atMs, _ -> new HashMap<>())
        .put(partition < 0 ? topic : topic + "-" + partition, new Lag(messages, ms));
  }

  void add(LagSampleFilter.Sample sample, Predicate<String> topics) {
    for (PartitionLag it : sample.group().partitions()) {
      if (topics.test(it.topic())) {
        add(sample.atMs(), it.topic(), it.partition(), Math.max(0, it.lag()), it.lagMs());
      }
    }
  }

  History.Series since(long sinceMs) {
    cutAt(sinceMs);
    History.Series series =
        new History.Series(
            new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new TreeMap<>());
    points
        .values()
        .forEach(
            at ->
                at.keySet()
                    .forEach(
                        name -> series.partitions().computeIfAbsent(name, _ -> new ArrayList<>())));
    points.forEach(
        (atMs, lags) -> {
          if (points.size() <= 2 * SLICES || isAtEdgeOfSlice(atMs)) {
            append(series, atMs, lags);
          }
        });
    return series;
  }

  /**
   * Drops the points before {@code sinceMs}. If the lag was constant across that time, adds a point
   * there.
   */
  private void cutAt(long sinceMs) {
    Map.Entry<Long, Map<String, Lag>> before = points.lowerEntry(sinceMs);
    Map.Entry<Long, Map<String, Lag>> after = points.ceilingEntry(sinceMs);
    points.headMap(sinceMs).clear();
    if (before != null
        && after != null
        && messagesOf(before.getValue()).equals(messagesOf(after.getValue()))) {
      long earlierMs = after.getKey() - sinceMs;
      Map<String, Lag> then = new HashMap<>(after.getValue());
      then.replaceAll((_, lag) -> new Lag(lag.messages(), Math.max(0, lag.ms() - earlierMs)));
      points.put(sinceMs, then);
    }
  }

  private static Map<String, Long> messagesOf(Map<String, Lag> lags) {
    return lags.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().messages()));
  }

  private boolean isAtEdgeOfSlice(long atMs) {
    Long before = points.lowerKey(atMs);
    Long after = points.higherKey(atMs);
    return before == null || after == null || sliceOf(before) != sliceOf(after);
  }

  private long sliceOf(long atMs) {
    return (atMs - points.firstKey()) * SLICES / (points.lastKey() - points.firstKey() + 1);
  }

  private static void append(History.Series series, long atMs, Map<String, Lag> lags) {
    series.times().add(TimeUnit.MILLISECONDS.toSeconds(atMs));
    series.messages().add(lags.values().stream().mapToLong(Lag::messages).sum());
    series.seconds().add(lags.values().stream().mapToLong(Lag::ms).max().orElse(0) / 1000.0);
    series
        .partitions()
        .forEach((name, values) -> values.add(lags.getOrDefault(name, new Lag(0, 0)).messages()));
  }
}
