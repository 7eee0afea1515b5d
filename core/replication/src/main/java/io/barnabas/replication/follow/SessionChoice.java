package io.barnabas.replication.follow;

import io.barnabas.replication.follow.ShardFollowers.Delivery;

/**
 * Decides whether a shard needs a fetch session of its own with a leader. A shared session makes
 * fewer and larger fetches, but its shards wait for each other, and it has one socket. Responses
 * grow when a session falls behind, so their size is the signal. One shard.
 */
final class SessionChoice {
  /** A response of this weight takes about a millisecond to send, receive and hand on. */
  static final long HEAVY_BYTES = 512 << 10;

  /** As much work as a partition in a response causes, in bytes of records. */
  static final long PARTITION_BYTES = 1 << 10;

  /** A shard that gets to its part so late would hold up the others. */
  static final long LATE_NS = 50_000_000;

  /** Long, because each return costs a connection when the next burst comes. */
  static final long CALM_NS = 60_000_000_000L;

  /** Over {@link #CALM_NS}: about a megabyte a second. */
  static final long CALM_BYTES = 64 << 20;

  private boolean isOwn;
  private long sinceNs;
  private long weightBytes;

  /** Called with each response that has a part for this shard. */
  boolean wantsOwnSession(Delivery response, long nowNs) {
    long bytes = response.sizeBytes() + response.partitions() * PARTITION_BYTES;
    weightBytes += bytes;
    if (bytes >= HEAVY_BYTES
        || nowNs - response.receivedNs() >= LATE_NS
        || (isOwn && weightBytes >= CALM_BYTES)) {
      isOwn = true;
      sinceNs = nowNs;
      weightBytes = 0;
    } else if (nowNs - sinceNs >= CALM_NS) {
      isOwn = false;
    }
    return isOwn;
  }
}
