package io.barnabas.console.overview;

import io.barnabas.console.cluster.ClusterState;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.status.ClusterHealth;
import io.barnabas.observability.status.ClusterHealth.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state of the quorum and the brokers, and the parts of the overview that could not be read.
 * The cluster counts as healthy only if {@code unknown} is empty.
 *
 * @param controllerId the active controller, -1 if there is none or it is not known
 */
public record Status(
    Quorum quorum, int controllerId, List<Integer> brokersDown, List<Part> unknown) {
  /** A part of the overview. */
  public enum Part {
    HEALTH,
    QUORUM,
    TOPICS,
    LOG_DIRECTORIES,
    GROUPS,
    LAG,
    NODES
  }

  /** An argument is empty if its data could not be read in time. */
  public static Status of(
      Optional<ClusterHealth> health,
      Optional<ClusterState> cluster,
      Optional<List<GroupLag>> groups,
      boolean knowsAllAlerts) {
    Quorum quorum = health.map(ClusterHealth::quorum).orElse(Quorum.UNKNOWN);
    List<Part> unknown = new ArrayList<>();
    if (quorum == Quorum.UNKNOWN) {
      unknown.add(health.isEmpty() ? Part.HEALTH : Part.QUORUM);
    }
    if (cluster.isEmpty()) {
      unknown.add(Part.TOPICS);
    } else if (cluster.get().logDirs().size() < cluster.get().brokers().size()) {
      unknown.add(Part.LOG_DIRECTORIES);
    }
    if (groups.isEmpty()) {
      unknown.add(Part.GROUPS);
    } else if (groups.get().stream()
        .flatMap(group -> group.partitions().stream())
        .anyMatch(partition -> partition.end() < 0)) {
      unknown.add(Part.LAG);
    }
    if (!knowsAllAlerts) {
      unknown.add(Part.NODES);
    }
    return new Status(
        quorum,
        health.map(ClusterHealth::controllerId).orElse(ClusterHealth.NO_CONTROLLER),
        health.map(ClusterHealth::brokersDown).orElse(List.of()),
        unknown);
  }
}
