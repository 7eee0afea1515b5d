package io.barnabas.broker.partition;

/** Counts what is replicated in one direction. For one shard. */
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

  /** The part for replicas that a reassignment adds. */
  public long reassigned() {
    return reassigned;
  }
}
