package io.barnabas.replication;

/**
 * Measures how fast a new replica gains on its leader. Only that is limited, and what producers
 * write meanwhile is free: else a partition that is written faster than the limit would never
 * arrive.
 */
final class CatchUp {
  /** A smaller response shows that the follower is near its leader's end. */
  static final int FAR_BEHIND_BYTES = 256 << 10;

  /** A follower gives way to producers only while it copies this much faster than they write. */
  private static final double MIN_PACE = 1.25;

  private long leastLag = Long.MAX_VALUE;
  private boolean isFarBehind;
  private boolean isGaining;
  private long firstOffset;
  private long firstHighWatermark;

  private boolean hasResponse;

  /**
   * @param mayBeFarBehind what to assume until the first response
   */
  CatchUp(boolean mayBeFarBehind) {
    isFarBehind = mayBeFarBehind;
  }

  /** Notes a response, after its batches were appended. */
  void onResponse(int bytes, long endOffset, long leadersHighWatermark) {
    if (!isFarBehind || !hasResponse) {
      hasResponse = true;
      firstOffset = endOffset;
      firstHighWatermark = leadersHighWatermark;
    }
    isFarBehind = endOffset < leadersHighWatermark && (isFarBehind || bytes >= FAR_BEHIND_BYTES);
    isGaining = endOffset - firstOffset >= MIN_PACE * (leadersHighWatermark - firstHighWatermark);
  }

  /**
   * Each response waits for several syncs, behind the writes of producers. So a replica that its
   * partition waits for takes larger steps, and with them a larger share of a full disk.
   */
  static int fetchBytes(int maxBytes, boolean isAwaited) {
    return isAwaited ? Math.clamp(4L * maxBytes, maxBytes, Math.max(maxBytes, 4 << 20)) : maxBytes;
  }

  boolean isFarBehind() {
    return isFarBehind;
  }

  /** Whether it has kept the minimum pace since it fell far behind. */
  boolean isGaining() {
    return isGaining;
  }

  /**
   * The part of some batches by which the replica is nearer to its leader than ever before.
   *
   * @param offsets how many the batches span
   * @param lag how many offsets are missing after them
   */
  long gainedBytes(int bytes, long offsets, long lag) {
    long missing = Math.max(0, lag);
    long gained = Math.clamp(leastLag - missing, 0, Math.max(0, offsets));
    leastLag = Math.min(leastLag, missing);
    return gained == 0 ? 0 : (long) ((double) bytes * gained / offsets);
  }
}
