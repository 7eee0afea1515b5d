package io.barnabas.replication;

/**
 * Measures how fast a new replica gains on its leader. Only that is limited, and what producers
 * write meanwhile is free: else a partition that is written faster than the limit would never
 * arrive.
 */
final class CatchUp {
  private long leastLag = Long.MAX_VALUE;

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
