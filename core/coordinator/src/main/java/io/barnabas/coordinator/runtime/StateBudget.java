package io.barnabas.coordinator.runtime;

import io.barnabas.environment.Clock;
import io.barnabas.environment.StateMemory;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntToDoubleFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the heap that a process's coordinators of one kind use from {@link StateMemory}. Only
 * requests are rejected; loading a log is never refused. Thread-safe.
 */
public final class StateBudget {
  private static final Logger log = LoggerFactory.getLogger(StateBudget.class);
  private static final long WARNING_INTERVAL_NS = 60_000_000_000L;
  private static final long PRESSURE_INTERVAL_NS = 10_000_000_000L;

  /**
   * The priority of an allocation. New clients are rejected first, so that existing clients can
   * continue.
   */
  public enum Demand {
    /** A new group or transactional id. */
    NEW(0),
    /** More members or offsets of a known group. */
    GROWTH(5),
    /** Memory that a running transaction or rebalance needs to finish. */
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

  /** The bytes in use after the last load, or after the last request admitted within the limit. */
  private volatile long admittedBytes;

  private volatile Runnable onPressure = () -> {};
  private volatile long nextPressureNs = Long.MIN_VALUE;
  private volatile long nextWarningNs = Long.MIN_VALUE;

  /**
   * Creates a fixed-size budget.
   *
   * @param contents names the kind of state in messages
   */
  public StateBudget(String contents, long limitBytes) {
    this(
        contents,
        StateMemory.fixed(limitBytes / 100 * StateMemory.LIMIT_PERCENT),
        limitBytes,
        _ -> 1);
  }

  /**
   * @param shareBytes the base for the reserve that existing clients keep when other kinds of state
   *     fill the pool
   * @param failoverFactor maps the number of led partitions to the factor by which a failover may
   *     grow the state
   */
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

  /**
   * Adjusts the count of led partitions: +1 before a partition loads, -1 after its state is
   * released.
   */
  void addLed(int partitions) {
    ledPartitions.addAndGet(partitions);
    int led;
    do {
      led = ledPartitions.get();
      account.weigh(failoverFactor.applyAsDouble(led));
      // Repeat if the count changed, since a newer weight may have been overwritten.
    } while (led != ledPartitions.get());
  }

  /** Whether state that is merely nice to have should make room. */
  public boolean isNearlyFull() {
    return usedBytes() > account.limitBytes() / 10 * 9;
  }

  /** Has the listener called, every few seconds, while requests find the budget nearly full. */
  public void onPressure(Runnable listener) {
    onPressure = listener;
  }

  boolean isOverLimit() {
    return usedBytes() > account.limitBytes();
  }

  /** While over the limit, only one partition loads at a time; see {@link LogLoad}. */
  boolean tryTakeLoadTurn() {
    return isLoadingBeyondLimit.compareAndSet(false, true);
  }

  void endLoadTurn() {
    isLoadingBeyondLimit.set(false);
  }

  /** A load may exceed the limit, so the reserve is measured from the loaded size. */
  void onLoaded() {
    admittedBytes = usedBytes();
  }

  /** Implements {@link CoordinatorContext#requireHeap}. */
  void require(Demand demand, long bytes, ErrorCode error, Clock clock) {
    if (bytes <= 0) {
      return;
    }
    if (demand == Demand.NEW) {
      addLed(0); // Refresh the failover factor, which a reassignment changes without an election.
    }
    if (isNearlyFull() && clock.monotonicNs() >= nextPressureNs) {
      nextPressureNs = clock.monotonicNs() + PRESSURE_INTERVAL_NS;
      onPressure.run();
    }
    long limitBytes = account.limitBytes();
    long wantedBytes = usedBytes() + bytes;
    if (wantedBytes <= limitBytes) {
      admittedBytes = wantedBytes;
      return;
    }
    // Lower the base to current usage, because other kinds of state may have taken the released
    // memory.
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
