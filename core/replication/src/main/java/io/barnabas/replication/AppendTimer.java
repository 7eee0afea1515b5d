package io.barnabas.replication;

import io.barnabas.log.PartitionLog;
import java.util.concurrent.TimeUnit;

/** Times a replica's appends, one at a time, and reports slow writes. Confined to one shard. */
final class AppendTimer {
  private final ReplicaWorld world;

  /** The end offset of the append that is being timed, or -1 if there is none. */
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
