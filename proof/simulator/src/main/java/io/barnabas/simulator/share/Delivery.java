package io.barnabas.simulator.share;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The delivery of one offset to a member.
 *
 * @param isRecord false if compaction has left a gap inside a batch
 * @param leaderEpoch the epoch in which the broker was leader from request to response
 * @param askedNs when the request was sent; the lock started no earlier
 */
record Delivery(
    ShareSession session,
    long offset,
    boolean isRecord,
    @Nullable ByteBuffer value,
    int count,
    int leaderEpoch,
    long askedNs) {
  /** The {@code leaderEpoch} used if the broker may have lost leadership without knowing it. */
  static final int DEPOSED = -1;

  /** Allows a margin of 2 ms, because brokers count in whole milliseconds. */
  boolean isSurelyLockedAt(long nowNs) {
    return nowNs < askedNs + (QueueSettings.LOCK_MS - 2) * 1_000_000L;
  }

  @Override
  public String toString() {
    return "delivery %d to %s in epoch %d, asked for at %d ms"
        .formatted(count, session, leaderEpoch, askedNs / 1_000_000);
  }
}
