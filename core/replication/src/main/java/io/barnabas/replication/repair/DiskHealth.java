package io.barnabas.replication.repair;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Tracks whether a replica's disk is failed, hung, full or unreadable. Confined to one shard. */
final class DiskHealth {
  /**
   * A failed read suspends the replica for this many checks. The same number of such failures is
   * treated as a bad sector.
   */
  private static final int READ_FAILURE_CHECKS = 3;

  private Fault.@Nullable OfDisk failure;
  private boolean isHung;

  /** The size of the append that found the disk full; -1 while there is space. */
  private long refusedBytes = -1;

  private int unreadableChecks;
  private int readFailures;

  /**
   * The most severe fault, or null if the disk is healthy.
   *
   * @param lacksSent whether a failed write has lost records that followers may already have
   */
  Fault.@Nullable OfDisk fault(boolean lacksSent) {
    if (hasFailed() || lacksSent) {
      return Objects.requireNonNullElse(failure, Fault.OfDisk.FAILED);
    }
    if (isHung) {
      return Fault.OfDisk.HUNG;
    }
    if (isFull()) {
      return Fault.OfDisk.FULL;
    }
    return unreadableChecks > 0 ? Fault.OfDisk.READ_FAILED : null;
  }

  /** Whether a write or an opening has failed, and the log has not worked since. */
  boolean hasFailed() {
    return failure != null;
  }

  boolean isFull() {
    return refusedBytes >= 0;
  }

  /** Called at each periodic check, with whether the disk is hung. */
  void onCheck(boolean hangs) {
    unreadableChecks = Math.max(0, unreadableChecks - 1);
    isHung = hangs && !hasFailed();
  }

  /** The disk counts as full until it has more room than the refused append needed. */
  void onRoom(long roomBytes) {
    long needed = Math.max(0, refusedBytes);
    refusedBytes = roomBytes <= needed ? needed : -1;
  }

  /** Records an append rejected for lack of space. False if the last one had the same size. */
  boolean onRefused(long bytes) {
    boolean isNews = refusedBytes != bytes;
    refusedBytes = bytes;
    return isNews;
  }

  /**
   * Records a failed read. Returns true if reads keep failing, so that the log counts as corrupt.
   */
  boolean onReadFailure() {
    if (unreadableChecks > 0) {
      return false;
    }
    unreadableChecks = READ_FAILURE_CHECKS;
    return ++readFailures % READ_FAILURE_CHECKS == 0;
  }

  void onStorageFailure() {
    failure = Fault.OfDisk.FAILED;
    readFailures = 0;
  }

  /** Records that the log failed to open. Corruption does not count as a disk fault. */
  void onNotOpened(boolean isCorrupt) {
    failure = isCorrupt ? null : Fault.OfDisk.NOT_OPENED;
    readFailures = 0;
  }

  void onOpened() {
    failure = null;
  }
}
