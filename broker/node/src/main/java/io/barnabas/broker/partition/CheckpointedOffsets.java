package io.barnabas.broker.partition;

import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.replication.repair.ReplicaLifecycle;

/** Holds the offsets of a log that are remembered between two runs. */
public record CheckpointedOffsets(
    LogIdentity identity,
    long recoveryPoint,
    long logStartOffset,
    long highWatermark,
    long cleanedOffset) {
  static CheckpointedOffsets of(ReplicaLifecycle.Stored place) {
    StartPoint start = place.start();
    return new CheckpointedOffsets(
        place.identity(),
        start.recoveryPoint(),
        start.logStartOffset(),
        place.highWatermark(),
        start.cleanedOffset());
  }
}
