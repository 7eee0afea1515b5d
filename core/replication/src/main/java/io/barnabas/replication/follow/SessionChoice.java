package io.barnabas.replication.follow;

import io.barnabas.replication.follow.ShardFollowers.Delivery;

/**
 * Decides whether a shard needs a fetch session of its own with a leader. A shared session makes
 * fewer and larger fetches, but its shards wait for each other, and it has one socket. Responses
 * grow when a session falls behind, so their size is the signal. One shard.
 */
final class SessionChoice {
  /** A shared session whose responses reach this weight is busy enough. */
  private static final long HEAVY_BYTES = 512 << 10;

  /** The weight of the work for each partition that has records. */
  private static final long PARTITION_BYTES = 1 << 10;

  /** Long, because each return costs a connection when the next burst comes. */
  private static final long MIN_CALM_NS = 60_000_000_000L;

  private static final long MAX_CALM_NS = 32 * MIN_CALM_NS;

  /** A megabyte a second. */
  private static final long CALM_NS_PER_BYTE = 1_000;

  private boolean isOwn;
  private boolean hasReturned;
  private long calmNs = MIN_CALM_NS;

  /** When the calm began, or in the shared session, when this shard returned to it. */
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

  /** The shared session may be busy for other shards, so a return that fails doubles the wait. */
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
