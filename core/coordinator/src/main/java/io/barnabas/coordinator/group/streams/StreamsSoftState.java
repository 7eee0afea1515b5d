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

/** The in-memory state of a streams group, which is lost when the coordinator reloads. */
final class StreamsSoftState {
  /** The restored offset and the changelog end offset of each of a member's tasks. */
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
   * Checks a topology against the cluster's topics, and caches the result.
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

  /**
   * Rate-limits topic creation, so that not every heartbeat with missing internal topics reaches
   * the controller.
   */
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

  /** Clears the shutdown request once the application has stopped, so that it can start again. */
  void onEmpty() {
    shutdownRequester = null;
  }

  /**
   * A member that sends a different endpoint epoch receives the current interactive query
   * endpoints.
   */
  int endpointEpoch() {
    return endpointEpoch;
  }

  void advanceEndpointEpoch(int by) {
    endpointEpoch = (endpointEpoch + by) & Integer.MAX_VALUE;
  }

  TaskOffsets offsetsOf(String memberId) {
    return offsets.getOrDefault(memberId, TaskOffsets.NONE);
  }

  /** Drops the task offsets of all other members, such as those whose join was rolled back. */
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
