package io.barnabas.log.state;

import io.barnabas.environment.Disk;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.log.LogIdentity;

/** The lanes of one log: neither cold reads nor syncs hold up its writes. */
public record LogLanes(Lane write, Lane read, Lane flush) {
  /**
   * All logs of a shard and directory write on one lane, so that a turn in which many of them were
   * appended to wakes one disk thread, and not one for each.
   */
  public static LogLanes of(Shard shard, LogIdentity identity) {
    Disk disk = shard.disk().of(identity.directory());
    int key = 2 * identity.topicPartition().hashCode();
    return new LogLanes(
        disk.lane(DiskUse.APPEND, shard.index()), disk.lane(key), disk.lane(key + 1));
  }

  /**
   * For the changes between a log's appends. A new leader epoch takes syncs, and comes to many logs
   * at once: on the shard's lane each would wait for all before it.
   */
  public static Lane forChanges(LogState state) {
    return state
        .shard()
        .disk()
        .of(state.identity().directory())
        .lane(~state.identity().topicPartition().hashCode());
  }

  /** Shares the thread of {@link #read}. */
  public static Lane forOpening(Shard shard, LogIdentity identity) {
    return shard
        .disk()
        .of(identity.directory())
        .lane(DiskUse.RECOVERY, 2 * identity.topicPartition().hashCode());
  }
}
