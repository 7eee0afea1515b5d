package io.barnabas.replication.follow;

import io.barnabas.replication.follow.ShardFollowers.Delivery;
import java.util.OptionalLong;

/**
 * Decides whether a shard needs its own fetch session with a leader. A shared session takes one
 * fetch and one commit for all shards, but one thread serves its socket. So shards leave it only
 * under sustained heavy traffic, not for the one large response after a pause. Confined to one
 * shard.
 */
final class FetchSessionPolicy {
  private static final long SECOND_NS = 1_000_000_000;

  /** A shard leaves the shared session when the responses that it takes part in reach this rate. */
  private static final long HEAVY_BYTES_PER_SECOND = 64 << 20;

  /** Added to a response's size for each partition with records, to reflect the work it causes. */
  private static final long PARTITION_BYTES = 1 << 10;

  /** So many full responses in a row show that a slow link limits the session. */
  private static final int MAX_FULL_RESPONSES = 3;

  /**
   * The time for which a shard keeps its own session at least. Leaving again costs a connection.
   */
  private static final long MIN_CALM_NS = 10 * SECOND_NS;

  private static final long MAX_CALM_NS = 32 * MIN_CALM_NS;

  private final long fullBytes;

  /** If all shards returned at this rate, the shared session would be half as busy as it may be. */
  private final long calmBytesPerSecond;

  private boolean isOwn;
  private long calmNs = MIN_CALM_NS;
  private OptionalLong returnedNs = OptionalLong.empty();
  private long periodBeganNs;
  private long periodBytes;
  private int fullResponses;

  FetchSessionPolicy(int maxResponseBytes, int shards, long nowNs) {
    periodBeganNs = nowNs;
    fullBytes = maxResponseBytes / 2;
    calmBytesPerSecond = HEAVY_BYTES_PER_SECOND / 2 / shards;
  }

  /** Called with each response that has a part for this shard. */
  boolean wantsOwnSession(Delivery response, long nowNs) {
    long periodNs = isOwn ? calmNs : SECOND_NS;
    long limitBytes = isOwn ? calmBytesPerSecond * (calmNs / SECOND_NS) : HEAVY_BYTES_PER_SECOND;
    periodBytes += response.sizeBytes() + response.partitions() * PARTITION_BYTES;
    fullResponses = response.sizeBytes() >= fullBytes ? fullResponses + 1 : 0;
    if (periodBytes >= limitBytes || fullResponses >= MAX_FULL_RESPONSES) {
      leaveShared(nowNs);
    } else if (nowNs - periodBeganNs >= periodNs) {
      returnedNs = isOwn ? OptionalLong.of(nowNs) : returnedNs;
      beginPeriod(false, nowNs);
    }
    return isOwn;
  }

  /**
   * Doubles the required quiet time if the shard had only just returned, because other shards may
   * be keeping the shared session busy.
   */
  void leaveShared(long nowNs) {
    if (!isOwn) {
      boolean hasFailed =
          returnedNs.isPresent() && nowNs - returnedNs.getAsLong() < MIN_CALM_NS / 2;
      calmNs = hasFailed ? Math.min(MAX_CALM_NS, 2 * calmNs) : MIN_CALM_NS;
    }
    beginPeriod(true, nowNs);
  }

  private void beginPeriod(boolean own, long nowNs) {
    isOwn = own;
    periodBeganNs = nowNs;
    periodBytes = 0;
  }
}
