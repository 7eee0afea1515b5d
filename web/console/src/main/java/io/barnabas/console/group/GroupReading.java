package io.barnabas.console.group;

import io.barnabas.client.Cluster;
import io.barnabas.observability.group.GroupLag;
import java.time.InstantSource;
import java.util.List;

/**
 * Finds out how far the groups of a cluster are behind.
 *
 * @deprecated remembers nothing between readings; use {@link LagTracker}
 */
@Deprecated
public final class GroupReading {
  private final Cluster cluster;

  public GroupReading(Cluster cluster) {
    this.cluster = cluster;
  }

  /** See {@link LagTracker#read}. */
  public List<GroupLag> all() {
    return new LagTracker(InstantSource.system()).read(cluster);
  }
}
