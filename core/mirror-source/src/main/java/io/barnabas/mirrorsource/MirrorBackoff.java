package io.barnabas.mirrorsource;

import io.barnabas.environment.Backoff;
import java.util.function.LongSupplier;

/** A mirror partition's errors and retry back-off. */
final class MirrorBackoff {
  /** Shorter problems, such as a leader election in either cluster, are not reported. */
  static final long GRACE_MS = 3_000;

  private static final Backoff BACKOFF = new Backoff(25, 1_000);
  private static final long RECHECK_MS = 5_000;

  private final LongSupplier nowMs;

  /** Why the source's log does not continue the mirror's log. */
  private String failure = "";

  private boolean isConfirmed;

  /** The current retriable error. */
  private String problem = "";

  private String stall = "";
  private long problemSinceMs;
  private long notBeforeMs = Long.MIN_VALUE;
  private int retries;

  MirrorBackoff(LongSupplier nowMs) {
    this.nowMs = nowMs;
  }

  boolean isDue() {
    return nowMs.getAsLong() >= notBeforeMs;
  }

  void note(String why) {
    problemSinceMs = problem.isEmpty() ? nowMs.getAsLong() : problemSinceMs;
    problem = why;
  }

  /** Backs off without jitter, so that partitions that failed together share their next request. */
  void retry(String why) {
    note(why);
    notBeforeMs = nowMs.getAsLong() + BACKOFF.nominalMs(++retries);
  }

  /**
   * Returns the retriable error once it has outlasted the grace period, and otherwise the stall
   * message, if any.
   */
  String problem() {
    return problem.isEmpty() || nowMs.getAsLong() - problemSinceMs < GRACE_MS ? stall : problem;
  }

  /** Sets the message for a stall that no error explains. Empty while mirroring makes progress. */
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

  /** Returns an empty string if the partition has not failed. */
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
