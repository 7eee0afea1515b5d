package io.barnabas.cli.doctor;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.LogDir;
import io.barnabas.client.admin.LogDirAdmin;
import java.util.List;

/** Looks at the room that is left in every broker's log directories. */
record DiskSpace(Cluster cluster, ClusterFaults faults) {
  /** From here on, retention is often too late for a burst. */
  private static final double SCARCE = 0.1;

  private static final long GIB = 1L << 30;

  List<Finding> findings() {
    return cluster.view().nodes().keySet().stream()
        .filter(faults::responds)
        .flatMap(id -> ofBroker(id).stream())
        .toList();
  }

  private List<Finding> ofBroker(int node) {
    try {
      return new LogDirAdmin(cluster)
          .describe(node).stream().map(directory -> check(node, directory)).toList();
    } catch (ClientException e) {
      return List.of(
          Finding.warning("The disks of broker " + node + " were not checked: " + e.getMessage()));
    }
  }

  private static Finding check(int node, LogDir directory) {
    String where = "Broker " + node + " has ";
    if (directory.usableBytes() < 0 || directory.totalBytes() <= 0) {
      return Finding.fault(where + "a log directory " + directory.path() + " that is offline.");
    }
    String left =
        "%s%.1f of %.1f GB left in %s"
            .formatted(
                where,
                (double) directory.usableBytes() / GIB,
                (double) directory.totalBytes() / GIB,
                directory.path());
    return directory.usableBytes() < directory.totalBytes() * SCARCE
        ? Finding.warning(left + ". Lower log.retention.bytes or log.retention.hours, or add room.")
        : Finding.good(left + ".");
  }
}
