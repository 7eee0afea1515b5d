package io.barnabas.backup;

import io.barnabas.environment.Clock;
import java.util.List;

/**
 * Measures the age of the newest complete restore point. If this broker took part in that point,
 * the monotonic clock is used, so a wrong wall clock does not distort the lag. Confined to the home
 * shard.
 */
final class BackupLag {
  private final Clock clock;
  private long completeMs;
  private long heldCutId;
  private long heldMs;

  /**
   * The monotonic time of the newest complete restore point, or of the start of the backup if there
   * is none yet.
   */
  private volatile long sinceMs;

  BackupLag(Clock clock) {
    this.clock = clock;
    sinceMs = monotonicMs();
  }

  /** May be called from any thread. */
  long ms() {
    return monotonicMs() - sinceMs;
  }

  /** The time of the newest complete point; 0 if none is known. */
  long completeMs() {
    return completeMs;
  }

  /**
   * Initializes the lag from the restore points that existed before this broker started, given
   * oldest first.
   */
  void onListed(List<RestorePoint.Name> names) {
    if (completeMs == 0 && !names.isEmpty()) {
      sinceMs = Math.min(sinceMs, monotonicAt(names.getFirst().timeMs(), clock.wallMs()));
      names.reversed().stream()
          .filter(RestorePoint.Name::isComplete)
          .findFirst()
          .ifPresent(it -> onComplete(it.timeMs(), clock.wallMs()));
    }
  }

  void onComplete(long timeMs, long nowMs) {
    completeMs = timeMs;
    sinceMs = monotonicAt(timeMs, nowMs);
  }

  void onStep(RestorePointProtocol.Request request) {
    if (request.step() == RestorePointProtocol.Step.HOLD) {
      heldCutId = request.cutId();
      heldMs = monotonicMs();
    } else if (request.step() == RestorePointProtocol.Step.END && request.value() > 0) {
      if (request.cutId() == heldCutId && request.text().isEmpty()) {
        completeMs = request.value();
        sinceMs = heldMs;
      } else if (request.value() != completeMs) {
        onComplete(request.value(), clock.wallMs());
      }
    }
  }

  private long monotonicAt(long timeMs, long nowMs) {
    return monotonicMs() - Math.max(0, nowMs - timeMs);
  }

  private long monotonicMs() {
    return clock.monotonicNs() / 1_000_000;
  }
}
