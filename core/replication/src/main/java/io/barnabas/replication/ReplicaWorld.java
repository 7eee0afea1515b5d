package io.barnabas.replication;

import io.barnabas.environment.Shard;

/**
 * Holds what the replicas of one shard have in common.
 *
 * @param maxLagMs how long a follower may lack something before it is out of sync ({@code
 *     replica.lag.time.max.ms})
 * @param sendsToNearest whether consumers are told of a replica in their rack ({@code
 *     replica.selector.class})
 */
public record ReplicaWorld(
    Shard shard,
    Brokers brokers,
    InSyncChanges inSyncChanges,
    LeaderFetches fetches,
    long maxLagMs,
    boolean sendsToNearest,
    CopyLimits copyLimits) {
  /** The same for a copy in another log directory, which has its own fetcher and limit. */
  ReplicaWorld ofFutureReplica(LocalFetcher fetcher) {
    CopyLimits limits =
        new CopyLimits(
            CopyLimit.NONE, copyLimits.betweenDirectories(), CopyLimit.NONE, CopyLimit.NONE);
    return new ReplicaWorld(shard, brokers, inSyncChanges, fetcher, maxLagMs, false, limits);
  }
}
