package io.barnabas.coordinator.runtime;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Internal;
import io.barnabas.environment.StateMemory;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntToDoubleFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps all coordinators of one kind in a process within their account of {@link StateMemory}. Only
 * requests are refused, never records: a log always loads. Any shard may use it.
 */
public final class StateBudget {
  private static final Logger log = LoggerFactory.getLogger(StateBudget.class);
  private static final long WARNING_INTERVAL_NS = 60_000_000_000L;

  /** Newcomers are refused first, so that who is there already can go on. */
  public enum Demand {
    /** A new group or transactional id. */
    NEW(0),
    /** More members or offsets of a known group. */
    GROWTH(5),
    /** What a transaction or a rebalance needs to come to its end. */
    IN_PROGRESS(10);

    private final int reservePercent;

    Demand(int reservePercent) {
      this.reservePercent = reservePercent;
    }
  }

  private final String contents;
  private final StateMemory.Account account;
  private final long shareBytes;
  private final IntToDoubleFunction failoverFactor;
  private final AtomicBoolean isLoadingBeyondLimit = new AtomicBoolean();
  private final AtomicInteger ledPartitions = new AtomicInteger();

  /** What was in use at the last load, or the last admission within the limit. */
  private volatile long admittedBytes;

  private volatile long nextWarningNs = Long.MIN_VALUE;

  /**
   * A budget of a fixed size.
   *
   * @param contents what it holds, for messages
   */
  public StateBudget(String contents, long limitBytes) {
    this(
        contents,
        StateMemory.fixed(limitBytes / 100 * StateMemory.LIMIT_PERCENT),
        limitBytes,
        _ -> 1);
  }

  /**
   * @param shareBytes sizes the reserve that known clients have when other kinds took the rest
   * @param failoverFactor by how much a failover may multiply the state of so many led partitions
   */
  @Internal
  public StateBudget(
      String contents,
      StateMemory.Account account,
      long shareBytes,
      IntToDoubleFunction failoverFactor) {
    this.contents = contents;
    this.account = account;
    this.shareBytes = shareBytes;
    this.failoverFactor = failoverFactor;
  }

  public static StateBudget unlimited() {
    return new StateBudget("state", Long.MAX_VALUE);
  }

  public long usedBytes() {
    return account.usedBytes();
  }

  void add(long bytes) {
    account.add(bytes);
  }

  /** Counts a partition in before it loads, or with -1 out after its state is released. */
  void addLed(int partitions) {
    ledPartitions.addAndGet(partitions);
    int led;
    do {
      led = ledPartitions.get();
      account.weigh(failoverFactor.applyAsDouble(led));
    } while (led != ledPartitions.get()); // or this may have overwritten a newer weight
  }

  boolean isOverLimit() {
    return usedBytes() > account.limitBytes();
  }

  /** Beyond the limit one partition loads at a time; see {@link LogLoad}. */
  boolean tryTakeLoadTurn() {
    return isLoadingBeyondLimit.compareAndSet(false, true);
  }

  void endLoadTurn() {
    isLoadingBeyondLimit.set(false);
  }

  /** More may be loaded than would be admitted. The reserve lies above that. */
  void onLoaded() {
    admittedBytes = usedBytes();
  }

  /** As {@link CoordinatorContext#requireHeap}. */
  void require(Demand demand, long bytes, ErrorCode error, Clock clock) {
    if (bytes <= 0) {
      return;
    }
    if (demand == Demand.NEW) {
      addLed(0); // a reassignment changes the factor without an election
    }
    long limitBytes = account.limitBytes();
    long wantedBytes = usedBytes() + bytes;
    if (wantedBytes <= limitBytes) {
      admittedBytes = wantedBytes;
      return;
    }
    // What has been given back since may be lent by now.
    long baseBytes = Math.min(admittedBytes, usedBytes());
    admittedBytes = baseBytes;
    long ceilingBytes =
        Math.max(
            limitBytes + limitBytes / StateMemory.LIMIT_PERCENT * demand.reservePercent,
            baseBytes + shareBytes / 100 * demand.reservePercent);
    if (demand != Demand.NEW && wantedBytes <= ceilingBytes) {
      return;
    }
    String message =
        "The broker's memory for %s is full (%d of %d bytes used, %d more wanted): let unused ones expire sooner, or raise the heap"
            .formatted(contents, usedBytes(), limitBytes, bytes);
    if (clock.monotonicNs() >= nextWarningNs) {
      nextWarningNs = clock.monotonicNs() + WARNING_INTERVAL_NS;
      log.warn("{}. Clients get {}", message, error);
    }
    throw new RefusedException(error, message);
  }
}
