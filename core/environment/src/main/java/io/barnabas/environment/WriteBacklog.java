package io.barnabas.environment;

import org.jspecify.annotations.Nullable;

/**
 * Decides which logs write once, because the device has no room for the second copy of journaled
 * records. A backlog of second copies makes all logs write once. They keep to that only while
 * producers gain by it, and they return to the journal part by part to see whether the backlog
 * comes back. Not thread-safe.
 */
final class WriteBacklog {
  private static final long MIN_PERIOD_NS = 500_000_000;

  /** Longer than a producer or another replica usually pauses. */
  private static final long REVIEW_NS = 3_000_000_000L;

  /**
   * How often logs that gain by writing once try the journal, since the device may have changed.
   */
  private static final long RETURN_NS = 20 * REVIEW_NS;

  /** Each failure doubles the time until logs try the other way. */
  private static final int MAX_FAILURES = 5;

  /** The logs return in so many parts, so that a full device is overloaded only slightly. */
  private static final int PARTS = 8;

  /** Rates that differ by less than this count as equal. */
  private static final double NEARLY = 0.9;

  // The traffic of the current period, and the part of it in which write-back had a backlog.
  private long startNs;
  private long journal;
  private long direct;
  private long secondCopies;
  private long background;
  private long backlogBytes;
  private long backlogNs;

  private boolean hasBacklog;
  private long updatedNs;

  /** How far the journal has run ahead of the write-back during the present backlog. */
  private long leadBytes;

  /** The size of a journal file, by which the backlog is judged. */
  private long fileBytes = Long.MAX_VALUE;

  /** The period before the current one; null if it had too short a backlog to tell. */
  private @Nullable Rates previous;

  private int partsWritingOnce;
  private long changedNs;

  /** The bytes per nanosecond that producers could keep up while logs wrote twice. */
  private double rateToBeat;

  /** The bytes per nanosecond that reads and housekeeping took beside {@link #rateToBeat}. */
  private double usualBackground;

  /** How often in a row logs have written once without a gain. A gain ends the count. */
  private int failures;

  /** In bytes per nanosecond. {@code full} is what the device moved during the backlog. */
  private record Rates(double produced, double needed, double full, double background) {}

  void noteJournal(long bytesPerFile) {
    fileBytes = Math.min(fileBytes, bytesPerFile);
  }

  void noteCommit(long bytes) {
    journal += bytes;
    leadBytes += bytes;
  }

  void count(DiskUse use, long bytes) {
    boolean isSecondCopy = use == DiskUse.WRITE_BACK || use == DiskUse.FLUSH;
    secondCopies += isSecondCopy ? bytes : 0;
    background += use.weight > 0 && !isSecondCopy ? bytes : 0;
    switch (use) {
      case JOURNAL -> {} // counted by its commits, without the zeros that fill a new file
      case WRITE_BACK, FLUSH -> leadBytes -= bytes;
      case APPEND -> direct += bytes;
      case COLD_READ, REBUILD -> {}
      default -> {
        return; // housekeeping fills whatever is spare
      }
    }
    backlogBytes += hasBacklog ? bytes : 0;
  }

  /**
   * @param isWriteBackWaiting whether any write-back now waits for a turn
   */
  void advance(long nowNs, boolean isWriteBackWaiting) {
    backlogNs += hasBacklog ? nowNs - updatedNs : 0;
    updatedNs = nowNs;
    hasBacklog = isWriteBackWaiting;
    leadBytes = hasBacklog ? Math.max(0, leadBytes) : 0;
    long periodNs = nowNs - startNs;
    boolean isLong = periodNs >= REVIEW_NS;
    if (partsWritingOnce == PARTS) {
      if (!isLong) {
        return;
      }
      review(periodNs);
    } else if ((periodNs >= MIN_PERIOD_NS && journal > fileBytes / 4)
        || (isLong && partsWritingOnce > 0)) {
      judge(periodNs);
    } else {
      return;
    }
    startNs = nowNs;
    journal = direct = secondCopies = background = backlogBytes = backlogNs = 0;
  }

  /** Takes two periods, because a stall lowers the rates of one and raises the need of the next. */
  private void judge(long periodNs) {
    long produced = journal + direct;
    Rates before = previous;
    Rates now =
        new Rates(
            (double) produced / periodNs,
            (double) (produced + journal) / periodNs,
            (double) backlogBytes / Math.max(1, backlogNs),
            (double) background / periodNs);
    previous = backlogNs > periodNs / 8 ? now : null;
    if (partsWritingOnce > 0) {
      // One period and a margin, so that the return ends before producers have to wait.
      boolean isFull = previous != null && now.needed() > NEARLY * NEARLY * now.full();
      change(isFull ? PARTS : partsWritingOnce - 1);
      return;
    }
    boolean isPausing = failures > 0 && updatedNs - changedNs < REVIEW_NS << (failures - 1);
    if (before != null && previous != null && !isPausing) {
      double full = Math.max(before.full(), now.full());
      if ((before.needed() + now.needed()) / 2 > NEARLY * full) {
        rateToBeat = Math.min(full, before.produced() + now.produced()) / 2;
        usualBackground = (before.background() + now.background()) / 2;
        change(PARTS);
      }
    }
  }

  private void review(long periodNs) {
    double produced = (double) (journal + direct) / periodNs;
    failures = NEARLY * produced > rateToBeat ? 0 : failures;
    // Producers who wrote twice would have got half of what other work now takes in addition.
    double taken = Math.max(0, (double) (secondCopies + background) / periodNs - usualBackground);
    if (produced + taken / 2 < NEARLY * rateToBeat) {
      change(0);
    } else if (NEARLY * NEARLY * produced > 2 * rateToBeat) {
      change(0); // only a device that has become faster allows more than double
    } else if (backlogNs > periodNs / 8) {
      changedNs = updatedNs; // the attempt begins when the backlog is worked off
    } else if (updatedNs - changedNs >= (failures == 0 ? RETURN_NS : REVIEW_NS << failures)) {
      change(PARTS - 1);
    }
  }

  private void change(int parts) {
    partsWritingOnce = parts;
    failures = parts == PARTS ? Math.min(failures + 1, MAX_FAILURES) : failures;
    changedNs = updatedNs;
    previous = null;
  }

  /** The logs of the parts below this number write once. */
  int partsWritingOnce() {
    return partsWritingOnce;
  }

  static int partOf(int logHash) {
    return Math.floorMod(logHash, PARTS);
  }

  /** Whether the journal is two files ahead of the write-back. */
  boolean isTooLong() {
    return leadBytes / 2 > fileBytes;
  }
}
