package io.barnabas.metadata.session;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.barnabas.environment.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;

/** Which brokers can't reach which, and since when, by their heartbeats. Confined to one shard. */
final class PeerReports {
  private final Clock clock;

  /** By reporter, then by the broker that it can't reach. */
  private final Map<Integer, Map<Integer, Long>> sinceNs = new HashMap<>();

  /** Is told when a broker can be reached again. */
  interface Recovery {
    void onReached(int broker, long unreachableMs);
  }

  PeerReports(Clock clock) {
    this.clock = clock;
  }

  void add(int reporter, Set<Integer> unreachable, Recovery recovery) {
    Map<Integer, Long> known = sinceNs.computeIfAbsent(reporter, _ -> new TreeMap<>());
    known.forEach(
        (broker, timeNs) -> {
          if (!unreachable.contains(broker)) {
            recovery.onReached(broker, msSince(timeNs));
          }
        });
    known.keySet().retainAll(unreachable);
    unreachable.forEach(broker -> known.putIfAbsent(broker, clock.monotonicNs()));
  }

  /** Keeps only the reports of these brokers. */
  void retain(IntPredicate reporters) {
    sinceNs.keySet().removeIf(it -> !reporters.test(it));
  }

  /** Whether a broker sends reports at all. */
  boolean reports(int reporter) {
    return sinceNs.containsKey(reporter);
  }

  boolean isEmpty() {
    return sinceNs.values().stream().allMatch(Map::isEmpty);
  }

  boolean names(int reporter, int broker) {
    return sinceNs.getOrDefault(reporter, Map.of()).containsKey(broker);
  }

  boolean anyNames(IntPredicate reporters, int broker) {
    return sinceNs.keySet().stream().anyMatch(it -> reporters.test(it) && names(it, broker));
  }

  /** Whether a reporter has named a broker for that broker's whole timeout. */
  boolean isCut(int reporter, int broker, IntToLongFunction timeoutMs) {
    Long timeNs = sinceNs.getOrDefault(reporter, Map.of()).get(broker);
    return timeNs != null && msSince(timeNs) >= timeoutMs.applyAsLong(broker);
  }

  boolean hasCut(IntToLongFunction timeoutMs) {
    return sinceNs.entrySet().stream()
        .anyMatch(
            it ->
                it.getValue().keySet().stream().anyMatch(to -> isCut(it.getKey(), to, timeoutMs)));
  }

  /**
   * Returns a few brokers among which every report has its reporter or its subject, and whose
   * trouble would so explain all reports.
   */
  Set<Integer> culprits() {
    List<List<Integer>> pairs = new ArrayList<>();
    sinceNs.forEach((from, named) -> named.keySet().forEach(to -> pairs.add(List.of(from, to))));
    Set<Integer> culprits = new TreeSet<>();
    while (!pairs.isEmpty()) {
      Map<Integer, Integer> counts = new TreeMap<>();
      pairs.forEach(pair -> pair.forEach(id -> counts.merge(id, 1, Integer::sum)));
      Integer worst = Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
      culprits.add(worst);
      pairs.removeIf(it -> it.contains(worst));
    }
    return culprits;
  }

  private long msSince(long timeNs) {
    return NANOSECONDS.toMillis(clock.monotonicNs() - timeNs);
  }
}
