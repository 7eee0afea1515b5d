package io.barnabas.simulator.cluster;

import io.barnabas.simulator.ClusterWorkload;
import io.barnabas.simulator.SavedState;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Notes what applications have been promised by when, to judge restore points by it. */
final class PointRules {
  private final List<ClusterWorkload> workloads = new ArrayList<>();
  private final NavigableMap<Long, List<SavedState.Rule>> byTimeMs = new TreeMap<>();

  /** An incomplete point may hold an earlier cut, with the tail that a failback has removed. */
  private boolean awaitsCompletePoint;

  /** Forgets the earlier applications. */
  void follow(List<ClusterWorkload> running) {
    awaitsCompletePoint |= !workloads.isEmpty();
    byTimeMs.clear();
    workloads.clear();
    workloads.addAll(running);
  }

  void note(long nowMs) {
    byTimeMs.put(nowMs, workloads.stream().map(ClusterWorkload::promised).toList());
  }

  void check(SavedState state, long cutMs) {
    var rules = byTimeMs.lowerEntry(cutMs);
    if (rules != null && (state.isComplete() || !awaitsCompletePoint)) {
      awaitsCompletePoint &= workloads.isEmpty();
      rules.getValue().forEach(it -> it.check(state));
    }
  }
}
