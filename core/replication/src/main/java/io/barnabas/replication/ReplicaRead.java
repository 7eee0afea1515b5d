package io.barnabas.replication;

import io.barnabas.log.LateArrivals;
import io.barnabas.log.LeaderEpochs.EpochEnd;
import io.barnabas.log.read.ReadResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds a replica's answer to a read. Owns the data, as {@link ReadResult} says.
 *
 * @param diverging where the reader's log parted from the leader's, if it did; there is no data
 *     then
 * @param nearerReplica the broker that the reader had better read from, {@link #NONE} if this one
 *     will do; there is no data then (KIP-392)
 * @param lateArrivals for a follower that is out of sync
 */
public record ReplicaRead(
    ReadResult data,
    long highWatermark,
    long lastStableOffset,
    long logStartOffset,
    @Nullable EpochEnd diverging,
    int nearerReplica,
    List<LateArrivals.Mark> lateArrivals) {
  public static final int NONE = -1;

  /** The same with a log start offset by which no follower deletes anything. */
  ReplicaRead withoutLogStart() {
    return new ReplicaRead(
        data, highWatermark, lastStableOffset, 0, diverging, nearerReplica, lateArrivals);
  }

  ReplicaRead with(List<LateArrivals.Mark> marks) {
    return new ReplicaRead(
        data, highWatermark, lastStableOffset, logStartOffset, diverging, nearerReplica, marks);
  }

  /** Whether it tells the reader something that does not get better by waiting. */
  public boolean isUrgent() {
    return diverging != null || nearerReplica != NONE;
  }
}
