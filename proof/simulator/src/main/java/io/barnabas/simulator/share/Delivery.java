package io.barnabas.simulator.share;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One offset as a member got it.
 *
 * @param isRecord false where compaction has left a gap inside a batch
 * @param leaderEpoch in which the broker led from the request to the response
 * @param askedNs when the request was sent; the lock began no earlier
 */
record Delivery(
    ShareSession session,
    long offset,
    boolean isRecord,
    @Nullable ByteBuffer value,
    int count,
    int leaderEpoch,
    long askedNs) {
  /** In place of an epoch: the broker may have been deposed without knowing it. */
  static final int DEPOSED = -1;

  /** Brokers count in whole milliseconds. */
  boolean isSurelyLockedAt(long nowNs) {
    return nowNs < askedNs + (QueueSettings.LOCK_MS - 2) * 1_000_000L;
  }

  @Override
  public String toString() {
    return "delivery %d to %s in epoch %d, asked for at %d ms"
        .formatted(count, session, leaderEpoch, askedNs / 1_000_000);
  }
}
