package io.barnabas.simulator.cluster;

import io.barnabas.simulator.ClusterWorkload;
import io.barnabas.simulator.SavedState;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Records over time the guarantees given to applications, and checks each restore point against
 * those given before it.
 */
final class PointRules {
  private final List<ClusterWorkload> workloads = new ArrayList<>();
  private final NavigableMap<Long, List<SavedState.Rule>> byTimeMs = new TreeMap<>();

  /**
   * Whether to skip partial restore points. They may carry older entries, with records that a
   * failback has since removed.
   */
  private boolean awaitsCompletePoint;

  /** Switches to these workloads, and discards the rules of earlier workloads. */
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
