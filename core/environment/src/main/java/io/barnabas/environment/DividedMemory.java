package io.barnabas.environment;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A memory budget that the shards divide by need. Half is reserved in equal parts, and the other
 * half is shared by the shards that use any memory. Fixed parts alone would leave a single busy
 * partition very little memory on a large machine.
 */
public final class DividedMemory {
  private final long reservedBytes;
  private final long poolBytes;
  private final AtomicLong lentBytes = new AtomicLong();
  private final AtomicInteger users = new AtomicInteger();

  public DividedMemory(long bytes, int shards) {
    reservedBytes = bytes / 2 / shards;
    poolBytes = bytes - reservedBytes * shards;
  }

  /** Creates a shard's account. Call once for each shard, from any thread. */
  public Part newPart() {
    return new Part();
  }

  /** Counts a shard's memory usage; the caller enforces the limit. Confined to that shard. */
  public final class Part {
    private long usedBytes;

    private Part() {}

    public long usedBytes() {
      return usedBytes;
    }

    /** Adds to the usage. A negative value releases memory. */
    public void add(long bytes) {
      long borrowedBefore = borrowedBytes();
      int joining = Long.signum(usedBytes + bytes) - Long.signum(usedBytes);
      usedBytes += bytes;
      if (joining != 0) {
        users.addAndGet(joining);
      }
      if (borrowedBytes() != borrowedBefore) {
        lentBytes.addAndGet(borrowedBytes() - borrowedBefore);
      }
    }

    /** The shard's current limit. It can fall below the usage when other shards become active. */
    public long limitBytes() {
      long fairBytes = poolBytes / (users.get() + (usedBytes > 0 ? 0 : 1));
      return reservedBytes
          + Math.clamp(poolBytes - lentBytes.get() + borrowedBytes(), 0, fairBytes);
    }

    private long borrowedBytes() {
      return Math.max(0, usedBytes - reservedBytes);
    }
  }
}
