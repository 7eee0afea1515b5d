package io.barnabas.broker.partition;

import io.barnabas.log.PartitionLog;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.repair.ReplicaFault;
import io.barnabas.replication.repair.Standing;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tells whether a replica's disk keeps it from serving. To be used on the partition's shard. */
final class DiskCondition {
  /** After a failed read others serve for so many checks. */
  private static final int READ_FAILURE_CHECKS = 3;

  private static final int MAX_READ_FAILURES = 3;

  private @Nullable String failure;
  private boolean isFull;
  private boolean isHung;
  private long refusedBytes;
  private long writtenOffset;
  private int stalledChecks;
  private int unreadableChecks;
  private int readFailures;

  /** The log can't be written or opened, which explains failed reads too. */
  void onFailed(String cause) {
    failure = cause;
    readFailures = 0;
  }

  void onOpened() {
    failure = null;
  }

  void onNoRoom(long bytes) {
    isFull = true;
    refusedBytes = bytes;
  }

  /** Returns whether reads keep failing on a disk that takes writes: a bad sector. */
  boolean onReadFailure() {
    if (unreadableChecks > 0) {
      return false;
    }
    unreadableChecks = READ_FAILURE_CHECKS;
    return ++readFailures % MAX_READ_FAILURES == 0;
  }

  /**
   * Counts a check; returns for how many in a row no write has completed. Checks are counted, and
   * not time: a process that was paused has no hung disk.
   */
  int countCheck(Optional<PartitionLog> log) {
    unreadableChecks = Math.max(0, unreadableChecks - 1);
    boolean isStalled =
        failure == null
            && log.map(
                    it -> it.writtenOffset() == writtenOffset && it.logEndOffset() > writtenOffset)
                .orElse(true);
    writtenOffset = log.map(PartitionLog::writtenOffset).orElse(-1L);
    stalledChecks = isStalled ? stalledChecks + 1 : 0;
    return stalledChecks;
  }

  void noteHung(boolean hangs) {
    isHung = hangs;
  }

  void noteRoom(long bytes) {
    isFull = bytes <= refusedBytes;
    refusedBytes = isFull ? refusedBytes : 0;
  }

  /** The last replica in sync goes on leading as long as it can be read. */
  Optional<ReplicaFault> fault(Assignment assignment, int self) {
    String cause = failure != null ? failure : impairment();
    if (cause == null) {
      return Optional.empty();
    }
    boolean stepsBack =
        failure != null
            ? assignment.replicas().size() > 1
            : assignment.isr().stream()
                .anyMatch(id -> id != self && !assignment.eligibility().isOffline(id));
    return Optional.of(
        new ReplicaFault(
            stepsBack ? Standing.SUSPENDED : Standing.ONLINE, ReplicaFault.Kind.DISK, cause));
  }

  private @Nullable String impairment() {
    if (isHung) {
      return "its disk has not responded within log.disk.timeout.ms";
    }
    return isFull ? "its disk is full" : unreadableChecks > 0 ? "its disk failed a read" : null;
  }

  boolean isOnlyFull() {
    return isFull && !isHung && failure == null;
  }
}
