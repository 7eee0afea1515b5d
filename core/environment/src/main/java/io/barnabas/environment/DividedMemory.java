package io.barnabas.environment;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Memory that the shards divide by need. Fixed parts would leave one busy partition next to nothing
 * on a large machine. So only half is reserved in equal parts, and the shards that use any memory
 * share the other half.
 */
@Internal
public final class DividedMemory {
  private final long reservedBytes;
  private final long poolBytes;
  private final AtomicLong lentBytes = new AtomicLong();
  private final AtomicInteger users = new AtomicInteger();

  public DividedMemory(long bytes, int shards) {
    reservedBytes = bytes / 2 / shards;
    poolBytes = bytes - reservedBytes * shards;
  }

  /** To be called once for each shard. Any thread. */
  public Part newPart() {
    return new Part();
  }

  /** The account of one shard, to be used on that shard. It only counts: its user refuses. */
  public final class Part {
    private long usedBytes;

    private Part() {}

    public long usedBytes() {
      return usedBytes;
    }

    /** Negative bytes are given back. */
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

    /** How much the shard may use now. That falls as others begin, also below what it has. */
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
