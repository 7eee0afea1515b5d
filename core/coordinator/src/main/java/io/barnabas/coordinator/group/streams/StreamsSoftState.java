package io.barnabas.coordinator.group.streams;

import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.consumer.MetadataHash;
import io.barnabas.coordinator.group.streams.task.TaskId;
import io.barnabas.coordinator.group.streams.topology.Topology;
import io.barnabas.coordinator.group.streams.topology.TopologyPlan;
import io.barnabas.coordinator.runtime.HeapAccount;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a coordinator knows of a streams group that no record says. Gone after a load. */
final class StreamsSoftState {
  /** How far a member has restored the state of tasks, and how far their changelogs go. */
  record TaskOffsets(SortedMap<TaskId, Long> restored, SortedMap<TaskId, Long> end) {
    static final TaskOffsets NONE =
        new TaskOffsets(Collections.emptySortedMap(), Collections.emptySortedMap());

    long heapBytes() {
      return Stream.concat(restored.keySet().stream(), end.keySet().stream())
          .mapToLong(it -> 96 + HeapAccount.bytesOf(it.subtopologyId()))
          .sum();
    }
  }

  /** The plan for one version of the catalog. */
  record Check(long catalogVersion, long metadataHash, TopologyPlan plan) {}

  private static final long CREATION_INTERVAL_NS = 5_000_000_000L;

  private final HeapAccount heap;
  private final Map<String, TaskOffsets> offsets = new HashMap<>();
  private @Nullable Check check;
  private @Nullable Long creationNs;
  private @Nullable String creationFailure;
  private @Nullable String shutdownRequester;
  private int endpointEpoch;

  StreamsSoftState(HeapAccount heap) {
    this.heap = heap;
  }

  /**
   * Compares a topology with the topics, unless that is done.
   *
   * @throws RefusedException STREAMS_INVALID_TOPOLOGY
   */
  Check check(Topology topology, TopicCatalog catalog) {
    Check last = check != null && check.plan().topology().equals(topology) ? check : null;
    if (last != null && last.catalogVersion() == catalog.version()) {
      return last;
    }
    long hash = MetadataHash.of(topology.requiredTopics(), catalog);
    TopologyPlan plan =
        last != null && last.metadataHash() == hash
            ? last.plan()
            : TopologyPlan.of(topology, catalog);
    if (plan.missingTopics().isEmpty()) {
      creationFailure = null;
    }
    check = new Check(catalog.version(), hash, plan);
    return check;
  }

  /** Of all the heartbeats that find internal topics missing, few are to ask the controller. */
  boolean takeTurnToCreate(long nowNs) {
    boolean isDue = creationNs == null || nowNs - creationNs >= CREATION_INTERVAL_NS;
    if (isDue) {
      creationNs = nowNs;
    }
    return isDue;
  }

  @Nullable String creationFailure() {
    return creationFailure;
  }

  void setCreationFailure(String why) {
    creationFailure = why;
  }

  @Nullable String shutdownRequester() {
    return shutdownRequester;
  }

  void requestShutdown(String memberId) {
    shutdownRequester = Objects.requireNonNullElse(shutdownRequester, memberId);
  }

  /** The application has shut down; its next start is a new one. */
  void onEmpty() {
    shutdownRequester = null;
  }

  /** Members whose own is another one are told who answers which interactive queries. */
  int endpointEpoch() {
    return endpointEpoch;
  }

  void advanceEndpointEpoch(int by) {
    endpointEpoch = (endpointEpoch + by) & Integer.MAX_VALUE;
  }

  TaskOffsets offsetsOf(String memberId) {
    return offsets.getOrDefault(memberId, TaskOffsets.NONE);
  }

  /** Members whose join was undone leave nothing behind. */
  void keepOffsetsOf(Set<String> memberIds) {
    List.copyOf(offsets.keySet()).stream()
        .filter(id -> !memberIds.contains(id))
        .forEach(id -> setOffsets(id, TaskOffsets.NONE));
  }

  void setOffsets(String memberId, TaskOffsets reported) {
    heap.accept(reported.heapBytes() - offsetsOf(memberId).heapBytes());
    offsets.compute(memberId, (_, _) -> reported.equals(TaskOffsets.NONE) ? null : reported);
  }
}
