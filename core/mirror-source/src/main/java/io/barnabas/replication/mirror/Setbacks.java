package io.barnabas.replication.mirror;

import io.barnabas.environment.task.Backoff;
import java.util.function.LongSupplier;

/** What keeps a partition from being copied, and when it tries again. */
final class Setbacks {
  /** An election on either side is no problem to tell of. */
  static final long GRACE_MS = 3_000;

  private static final Backoff BACKOFF = new Backoff(25, 1_000);
  private static final long RECHECK_MS = 5_000;

  private final LongSupplier nowMs;

  /** Why the source's log does not continue the copy. */
  private String failure = "";

  private boolean isConfirmed;

  /** What a retry may cure. */
  private String problem = "";

  private String stall = "";
  private long problemSinceMs;
  private long notBeforeMs = Long.MIN_VALUE;
  private int retries;

  Setbacks(LongSupplier nowMs) {
    this.nowMs = nowMs;
  }

  boolean isDue() {
    return nowMs.getAsLong() >= notBeforeMs;
  }

  void note(String why) {
    problemSinceMs = problem.isEmpty() ? nowMs.getAsLong() : problemSinceMs;
    problem = why;
  }

  /** Without jitter, so that partitions which failed together share their next request. */
  void retry(String why) {
    note(why);
    notBeforeMs = nowMs.getAsLong() + BACKOFF.nominalMs(++retries);
  }

  /** Empty unless it has lasted for a while. */
  String problem() {
    return problem.isEmpty() || nowMs.getAsLong() - problemSinceMs < GRACE_MS ? stall : problem;
  }

  /** Is told where no error explains it. Empty if the copy moves. */
  void noteStall(String why) {
    stall = why;
  }

  void clearProblem() {
    problem = "";
    retries = 0;
  }

  void fail(String why, boolean isByCurrentLeader) {
    failure = why;
    isConfirmed |= isByCurrentLeader;
    notBeforeMs = nowMs.getAsLong() + RECHECK_MS;
  }

  /** Empty if there is none. */
  String failure() {
    return failure;
  }

  /** False while only metadata or a deposed leader of the source have shown the failure. */
  boolean isConfirmed() {
    return isConfirmed;
  }

  void clearFailure() {
    failure = "";
    isConfirmed = false;
  }
}
