package io.barnabas.console.figures;

import java.util.List;

/**
 * The faults of a cluster at one moment, as seen from one place.
 *
 * @param controllerId the active controller, -1 if there is none or it is not known
 * @param brokersDown fenced or unreachable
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
