package io.barnabas.replication;

import io.barnabas.log.partition.PartitionLog;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Times a replica's appends, one at a time, and reports slow writes. Confined to one shard. */
final class AppendTimer {
  private final ReplicaWorld world;

  /** The end offset of the append that is being timed, or -1 if there is none. */
  private long offset = -1;

  private long sinceNs;

  /** The log, while {@link LateWrites} checks this timer. */
  private @Nullable PartitionLog watched;

  AppendTimer(ReplicaWorld world) {
    this.world = world;
  }

  /** Times the last append, unless an earlier one is being timed. */
  void onAppend(PartitionLog log) {
    if (offset < 0 && log.logEndOffset() > log.writtenOffset()) {
      offset = log.logEndOffset();
      sinceNs = world.shard().clock().monotonicNs();
      LateWrites late = watched == null ? world.inSyncChanges().lateWritesOn(world.shard()) : null;
      if (late != null) {
        watched = log;
        late.add(this);
      }
    }
  }

  /** Reports a write that is slow already. Returns whether to check again. */
  boolean check(long nowNs) {
    long tookMs = TimeUnit.NANOSECONDS.toMillis(nowNs - sinceNs);
    if (offset < 0) {
      watched = null;
    } else if (watched != null && InSyncChanges.isSlow(tookMs)) {
      world.inSyncChanges().onSlowWrite(watched.identity().directory(), tookMs);
      watched = null;
    }
    return watched != null;
  }

  void onWritten(PartitionLog log, long writtenOffset) {
    if (offset >= 0 && writtenOffset >= Math.min(offset, log.logEndOffset())) {
      offset = -1;
      long tookMs = TimeUnit.NANOSECONDS.toMillis(world.shard().clock().monotonicNs() - sinceNs);
      if (tookMs >= LateWrites.NOTABLE_MS) {
        world.inSyncChanges().onSlowWrite(log.identity().directory(), tookMs);
      }
      // An append that came meanwhile may be the last before a stall.
      if (log.logEndOffset() > writtenOffset) {
        onAppend(log);
      }
    }
  }
}
