package io.barnabas.coordinator.runtime;

import io.barnabas.environment.Clock;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the heap of all coordinators of one kind in a process. Only requests are refused, never
 * records: a log always loads. Any shard may use it.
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
  private final long limitBytes;
  private final AtomicLong usedBytes = new AtomicLong();
  private volatile long loadedBytes;
  private volatile long nextWarningNs = Long.MIN_VALUE;

  /**
   * @param contents what it holds, for messages
   */
  public StateBudget(String contents, long limitBytes) {
    this.contents = contents;
    this.limitBytes = limitBytes;
  }

  public static StateBudget unlimited() {
    return new StateBudget("state", Long.MAX_VALUE);
  }

  public long usedBytes() {
    return usedBytes.get();
  }

  void add(long bytes) {
    usedBytes.addAndGet(bytes);
  }

  /** After a failover more may be loaded than would be admitted. The reserve lies above that. */
  void onLoaded() {
    loadedBytes = usedBytes();
  }

  /** As {@link CoordinatorContext#requireHeap}. */
  void require(Demand demand, long bytes, ErrorCode error, Clock clock) {
    long percent = limitBytes / 100;
    long admitted = percent * (100 - Demand.IN_PROGRESS.reservePercent);
    long ceiling =
        demand == Demand.NEW
            ? admitted
            : Math.max(admitted, loadedBytes) + percent * demand.reservePercent;
    if (bytes <= 0 || usedBytes() + bytes <= ceiling) {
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
