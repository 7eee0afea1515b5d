package io.barnabas.replication.follow;

import io.barnabas.replication.follow.ShardFollowers.Delivery;

/**
 * Decides whether a shard needs its own fetch session with a leader. A shared session makes fewer
 * and larger fetches, but its shards wait for each other and share one socket. The decision uses
 * the response size, which grows when a session falls behind. Confined to one shard.
 */
final class FetchSessionPolicy {
  /** A shard leaves the shared session when a response's weighted size reaches this. */
  private static final long HEAVY_BYTES = 512 << 10;

  /** Added to a response's size for each partition with records, to reflect the work it causes. */
  private static final long PARTITION_BYTES = 1 << 10;

  /**
   * The quiet time before a shard returns to the shared session. It is long, because the next burst
   * after a return costs a new connection.
   */
  private static final long MIN_CALM_NS = 60_000_000_000L;

  private static final long MAX_CALM_NS = 32 * MIN_CALM_NS;

  /** Traffic below 1 MB/s counts as quiet. */
  private static final long CALM_NS_PER_BYTE = 1_000;

  private boolean isOwn;
  private boolean hasReturned;
  private long calmNs = MIN_CALM_NS;

  /** When the quiet period began or, while in the shared session, when this shard rejoined it. */
  private long sinceNs;

  private long weightBytes;

  /** Called with each response that has a part for this shard. */
  boolean wantsOwnSession(Delivery response, long nowNs) {
    long bytes = response.sizeBytes() + response.partitions() * PARTITION_BYTES;
    weightBytes += bytes;
    if (bytes >= HEAVY_BYTES || (isOwn && weightBytes >= calmNs / CALM_NS_PER_BYTE)) {
      leaveShared(nowNs);
    } else if (isOwn && nowNs - sinceNs >= calmNs) {
      isOwn = false;
      hasReturned = true;
      sinceNs = nowNs;
    }
    return isOwn;
  }

  /**
   * Doubles the required quiet time if the shard had only just returned, because other shards may
   * be keeping the shared session busy.
   */
  void leaveShared(long nowNs) {
    if (!isOwn) {
      boolean hasFailed = hasReturned && nowNs - sinceNs < MIN_CALM_NS;
      calmNs = hasFailed ? Math.min(MAX_CALM_NS, 2 * calmNs) : MIN_CALM_NS;
    }
    isOwn = true;
    sinceNs = nowNs;
    weightBytes = 0;
  }
}
