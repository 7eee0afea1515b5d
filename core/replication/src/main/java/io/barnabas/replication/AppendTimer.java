package io.barnabas.replication;

import io.barnabas.log.PartitionLog;
import java.util.concurrent.TimeUnit;

/** Times one append of a replica after another, and reports slow ones. One shard. */
final class AppendTimer {
  private final ReplicaWorld world;

  /** The end of the append that is being timed; -1 without one. */
  private long offset = -1;

  private long sinceNs;

  AppendTimer(ReplicaWorld world) {
    this.world = world;
  }

  /** Times the last append, unless an earlier one is being timed. */
  void onAppend(PartitionLog log) {
    if (offset < 0 && log.logEndOffset() > log.writtenOffset()) {
      offset = log.logEndOffset();
      sinceNs = world.shard().clock().monotonicNs();
    }
  }

  void onWritten(PartitionLog log, long writtenOffset) {
    if (offset >= 0 && writtenOffset >= Math.min(offset, log.logEndOffset())) {
      offset = -1;
      long tookNs = world.shard().clock().monotonicNs() - sinceNs;
      if (InSyncChanges.isSlow(TimeUnit.NANOSECONDS.toMillis(tookNs))) {
        world.inSyncChanges().onSlowWrite(log.identity().directory());
      }
    }
  }
}
