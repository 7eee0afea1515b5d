package io.barnabas.broker.partition;

import io.barnabas.log.DataLoss;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.replication.repair.ReplicaLifecycle;

/**
 * Locates a partition's log, with what its log directory remembers of it.
 *
 * @param highWatermark up to where it was known to be committed
 * @param loss what the start has found that may have cost the log its end
 */
public record PartitionPlace(
    LogIdentity identity, StartPoint start, long highWatermark, DataLoss loss) {
  public PartitionPlace(LogIdentity identity, StartPoint start, long highWatermark) {
    this(identity, start, highWatermark, DataLoss.NONE);
  }

  /** The place of a partition that was never here. */
  public static PartitionPlace fresh(LogIdentity identity) {
    return new PartitionPlace(identity, StartPoint.UNKNOWN, 0);
  }

  public PartitionPlace with(DataLoss found) {
    return new PartitionPlace(identity, start, highWatermark, loss.or(found));
  }

  ReplicaLifecycle.Stored stored() {
    return new ReplicaLifecycle.Stored(identity, start, highWatermark);
  }
}
