package io.barnabas.environment;

import io.barnabas.environment.ResourceBudget.Share;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Pools the heap shares of a {@link ResourceBudget} that hold state. Each kind of state may use 90%
 * of the memory that the other kinds leave free. The largest kind therefore reaches its limit
 * first, while the others still have room to grow. Thread-safe.
 */
public final class StateMemory {
  /** A kind's limit, as a percentage of the memory that the other kinds leave free. */
  public static final int LIMIT_PERCENT = 90;

  private static final List<Share> POOLED =
      List.of(
          Share.PARTITIONS,
          Share.SEGMENTS,
          Share.PRODUCER_STATE,
          Share.GROUPS,
          Share.TRANSACTIONS,
          Share.SHARE_GROUPS);

  /** Each kind is guaranteed the pool size divided by this number. */
  private static final int GUARANTEED_FRACTION = 100;

  /** The kinds of state. Metrics and alerts use these names in lower case. */
  public enum Kind {
    PARTITIONS(100),
    /**
     * Segments, producer ids and schemas also arrive by replication, which has no admission check.
     * A node may therefore hold more of them than its limit.
     */
    SEGMENTS(10),
    PRODUCER_IDS(40),
    SCHEMAS(40),
    GROUPS(100),
    TRANSACTIONAL_IDS(100),
    SHARE_STATE(100),
    /** Share partitions and share sessions. */
    SHARE_CONSUMERS(100),
    SCHEDULED_RECORDS(100);

    private final int maxPercentOfPool;

    Kind(int maxPercentOfPool) {
      this.maxPercentOfPool = maxPercentOfPool;
    }
  }

  private final long poolBytes;
  private final Map<Kind, Account> accounts = new EnumMap<>(Kind.class);

  public StateMemory(ResourceBudget budget) {
    poolBytes = POOLED.stream().mapToLong(budget::of).sum();
    for (Kind kind : Kind.values()) {
      long maxLimitBytes = poolBytes * kind.maxPercentOfPool / 100;
      accounts.put(kind, new Account(poolBytes / GUARANTEED_FRACTION, maxLimitBytes));
    }
  }

  /** Creates an account with a fixed limit, independent of any other account. */
  public static Account fixed(long limitBytes) {
    return new StateMemory(ResourceBudget.DEFAULT).new Account(limitBytes, limitBytes);
  }

  /** The heap size of a string's characters: two bytes each if any is outside Latin-1, else one. */
  public static long bytesOf(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > 0xff) {
        return 2L * text.length();
      }
    }
    return text.length();
  }

  public Account of(Kind kind) {
    return Objects.requireNonNull(accounts.get(kind));
  }

  /** Counts the heap usage of one kind of state; callers enforce the limit. */
  public final class Account {
    private final long minLimitBytes;
    private final long maxLimitBytes;
    private final AtomicLong usedBytes = new AtomicLong();
    private volatile double weight = 1;
    private volatile long reservedBytes;

    private Account(long minLimitBytes, long maxLimitBytes) {
      this.minLimitBytes = minLimitBytes;
      this.maxLimitBytes = maxLimitBytes;
    }

    public long usedBytes() {
      return usedBytes.get();
    }

    /** Adds to the usage. A negative value releases memory. */
    public void add(long bytes) {
      usedBytes.addAndGet(bytes);
    }

    /** Replaces the usage, for state that is measured periodically. */
    public void set(long bytes) {
      usedBytes.set(bytes);
    }

    /** Reserves {@code factor} times the current usage, for the state that a failover may add. */
    public void weigh(double factor) {
      weight = factor;
    }

    /** Withholds this many bytes from the other kinds, even while they are unused. */
    public void reserve(long bytes) {
      reservedBytes = bytes;
    }

    /** The current limit. It can fall below the usage when other kinds grow. */
    public long limitBytes() {
      long leftBytes = poolBytes;
      for (Account other : accounts.values()) {
        leftBytes -= other == this ? 0 : other.claimedBytes();
      }
      long limitBytes = (long) (leftBytes / weight * LIMIT_PERCENT / 100);
      return Math.clamp(limitBytes, minLimitBytes, maxLimitBytes);
    }

    public boolean hasRoomFor(long bytes) {
      return bytes <= 0 || usedBytes() + bytes <= limitBytes();
    }

    private long claimedBytes() {
      return Math.max(reservedBytes, (long) (usedBytes() * weight));
    }
  }
}
