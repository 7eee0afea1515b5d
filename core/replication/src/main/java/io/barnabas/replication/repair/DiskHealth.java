package io.barnabas.replication.repair;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What one replica knows against its disk: failed, hung, full or unreadable. One shard. */
final class DiskHealth {
  /**
   * After a failed read others serve for so many checks; so many such failures are a bad sector.
   */
  private static final int READ_FAILURE_CHECKS = 3;

  private Fault.@Nullable OfDisk failure;
  private boolean isHung;

  /** The append that found the disk full; -1 while there is room. */
  private long refusedBytes = -1;

  private int unreadableChecks;
  private int readFailures;

  /**
   * The gravest fault; null if the disk is healthy.
   *
   * @param lacksSent whether a failed write has taken back records that followers may have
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

  /** The periodic check, with whether the disk hangs. */
  void onCheck(boolean hangs) {
    unreadableChecks = Math.max(0, unreadableChecks - 1);
    isHung = hangs && !hasFailed();
  }

  /** The disk counts as full until it has more room than the refused append needed. */
  void onRoom(long roomBytes) {
    long needed = Math.max(0, refusedBytes);
    refusedBytes = roomBytes <= needed ? needed : -1;
  }

  /** An append found no room. False if an append of that size was the last to be refused. */
  boolean onRefused(long bytes) {
    boolean isNews = refusedBytes != bytes;
    refusedBytes = bytes;
    return isNews;
  }

  /** True if reads keep failing, so that the log counts as corrupt. */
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

  /** The log did not open. Corruption is the log's fault, and not the disk's. */
  void onNotOpened(boolean isCorrupt) {
    failure = isCorrupt ? null : Fault.OfDisk.NOT_OPENED;
    readFailures = 0;
  }

  void onOpened() {
    failure = null;
  }
}
