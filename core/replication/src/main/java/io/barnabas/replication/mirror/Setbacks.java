package io.barnabas.replication.mirror;

import java.util.function.LongSupplier;

/** What keeps a partition from being copied, and when it tries again. */
final class Setbacks {
  /** An election on either side is no problem to tell of. */
  static final long GRACE_MS = 3_000;

  private static final long FIRST_BACKOFF_MS = 25;
  private static final long MAX_BACKOFF_MS = 1_000;
  private static final long RECHECK_MS = 5_000;

  private final LongSupplier nowMs;

  /** Why the source's log does not continue the copy. */
  private String failure = "";

  private boolean isConfirmed;

  /** What a retry may cure. */
  private String problem = "";

  private long problemSinceMs;
  private long notBeforeMs = Long.MIN_VALUE;
  private long backoffMs = FIRST_BACKOFF_MS;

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

  void retry(String why) {
    note(why);
    notBeforeMs = nowMs.getAsLong() + backoffMs;
    backoffMs = Math.min(2 * backoffMs, MAX_BACKOFF_MS);
  }

  /** Empty unless it has lasted for a while. */
  String problem() {
    return problem.isEmpty() || nowMs.getAsLong() - problemSinceMs < GRACE_MS ? "" : problem;
  }

  void clearProblem() {
    problem = "";
    backoffMs = FIRST_BACKOFF_MS;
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
