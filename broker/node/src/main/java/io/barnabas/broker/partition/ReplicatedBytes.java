package io.barnabas.broker.partition;

/** Counts the bytes replicated in one direction. Confined to one shard. */
public final class ReplicatedBytes {
  private long all;
  private long reassigned;

  public void add(long bytes, boolean isReassignment) {
    all += bytes;
    reassigned += isReassignment ? bytes : 0;
  }

  public long all() {
    return all;
  }

  /** Returns the bytes for replicas that a reassignment is adding. */
  public long reassigned() {
    return reassigned;
  }
}
