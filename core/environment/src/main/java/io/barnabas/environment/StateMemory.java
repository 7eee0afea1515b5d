package io.barnabas.environment;

import io.barnabas.environment.ResourceBudget.Share;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Pools the heap shares of a {@link ResourceBudget} that hold state. Each kind of state may take
 * 90% of what the others leave. So the largest is refused first, and leaves the others room to
 * grow. Any thread.
 */
@Internal
public final class StateMemory {
  /** Of what the other kinds leave. */
  public static final int LIMIT_PERCENT = 90;

  private static final List<Share> POOLED =
      List.of(
          Share.PARTITIONS,
          Share.SEGMENTS,
          Share.PRODUCER_STATE,
          Share.GROUPS,
          Share.TRANSACTIONS,
          Share.SHARE_GROUPS);

  /** Each kind has this fraction of the pool, whatever the others take. */
  private static final int GUARANTEED_FRACTION = 100;

  /** The kinds of state. Their names, in lower case, are those of metrics and alerts. */
  public enum Kind {
    PARTITIONS(100),
    /**
     * This and the next two are replicated without asking, so a node may get more than it admits.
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

  /** An account that neither borrows nor lends. */
  public static Account fixed(long limitBytes) {
    return new StateMemory(ResourceBudget.DEFAULT).new Account(limitBytes, limitBytes);
  }

  /** The heap of a string's characters: one beyond Latin-1 makes all take two bytes each. */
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

  /** The heap of one kind of state. It only counts: its users refuse. */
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

    /** Negative bytes are given back. */
    public void add(long bytes) {
      usedBytes.addAndGet(bytes);
    }

    /** For state that is measured from time to time. */
    public void set(long bytes) {
      usedBytes.set(bytes);
    }

    /** Keeps room for so many times what is used, which a failover may bring. */
    public void weigh(double factor) {
      weight = factor;
    }

    /** Lends none of so many bytes, even while they are unused. */
    public void reserve(long bytes) {
      reservedBytes = bytes;
    }

    /** How much it may use now. That falls as others grow, also below what it has. */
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
