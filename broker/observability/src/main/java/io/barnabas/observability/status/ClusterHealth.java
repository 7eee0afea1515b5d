package io.barnabas.observability.status;

import java.util.List;

/**
 * A snapshot of a cluster's faults, as one observer sees them.
 *
 * @param controllerId the active controller, or -1 if there is none or it is unknown
 * @param brokersDown brokers that are fenced or unreachable
 * @param controllersDown voters that no longer fetch from the active controller
 */
public record ClusterHealth(
    Quorum quorum,
    boolean usesZooKeeper,
    int controllerId,
    List<Integer> brokersDown,
    List<Integer> controllersDown,
    PartitionFaults partitions) {
  public static final int NO_CONTROLLER = -1;

  /** Whether an active controller can commit metadata. */
  public enum Quorum {
    AVAILABLE,
    LOST,
    UNKNOWN
  }

  public ClusterHealth withControllersDown(List<Integer> ids) {
    return new ClusterHealth(quorum, usesZooKeeper, controllerId, brokersDown, ids, partitions);
  }
}
