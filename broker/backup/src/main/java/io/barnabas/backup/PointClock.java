package io.barnabas.backup;

import static io.barnabas.environment.Stages.recovery;
import static java.util.concurrent.CompletableFuture.failedStage;

import io.barnabas.environment.Clock;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.remotelog.BucketOwner;
import io.barnabas.remotelog.catalog.ShardStore;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the timestamps of restore points. Follows the wall clock, but if that jumps, continues
 * on the monotonic clock unless the object store's clock confirms the jump. Confined to the home
 * shard.
 */
final class PointClock {
  private static final Logger LOG = LoggerFactory.getLogger(PointClock.class);

  /** A smaller difference counts as drift, not as a jump. */
  private static final long STEP_MS = 500;

  /** The tolerated error of the object store's clock. */
  private static final long SKEW_MS = 60_000;

  /**
   * How long a backward jump must last before it is followed. A store in a local folder may share
   * this machine's clock, and a restore point dated too early could be mistaken for one from before
   * an incident.
   */
  private static final long PROBATION_MS = 600_000;

  private final ShardStore store;
  private final Clock clock;

  /** Added to the monotonic clock to get a restore point's timestamp. */
  private long offsetMs;

  private boolean isSet;

  /** When the wall clock was last followed, by the monotonic clock. */
  private long followedMs;

  private boolean hasWarned;
  private boolean isBehindPoints;

  PointClock(ShardStore store) {
    this.store = store;
    clock = store.shard().clock();
  }

  /** To be called after {@link #synchronize}. */
  long nowMs() {
    return monotonicMs() + offsetMs;
  }

  /**
   * Returns a restore point's timestamp, which is at least {@code leastMs}. To be called after
   * {@link #synchronize}.
   */
  long nowMs(long leastMs) {
    long aheadMs = leastMs - nowMs();
    if (aheadMs > SKEW_MS && !isBehindPoints) {
      LOG.warn(
          "The newest restore point is dated {} s in the future, because a clock was wrong. New points get even later timestamps, so restore by an id from barnabas restore --list instead of by time",
          aheadMs / 1000);
    }
    isBehindPoints = aheadMs > SKEW_MS;
    return Math.max(leastMs, nowMs());
  }

  /**
   * Reads the store's clock only on the first call, and while the wall clock is suspect.
   *
   * @param newest the bucket's newest restore point, as listed
   */
  CompletionStage<Void> synchronize(RestorePoint.@Nullable Name newest) {
    if (isSet ? Math.abs(clock.wallMs() - nowMs()) <= STEP_MS : newest == null) {
      followWallClock();
      return Stages.done();
    }
    return BucketOwner.storeTimeMs(store)
        .thenAccept(
            storeMs -> {
              if (isSet || newest == null) {
                judgeStep(storeMs);
              } else {
                judgeStart(storeMs, newest);
              }
            })
        .exceptionallyCompose(recovery(this::withoutStoreTime));
  }

  /** Trusts the wall clock if the store denies the time probe, so that the backup continues. */
  private CompletionStage<Void> withoutStoreTime(Throwable failure) {
    if (failure instanceof ObjectStoreException it
        && it.reason() == ObjectStoreException.Reason.DENIED) {
      judgeStep(clock.wallMs());
      return Stages.done();
    }
    return failedStage(failure);
  }

  private void judgeStep(long storeMs) {
    boolean isDue = clock.wallMs() > nowMs() || monotonicMs() - followedMs >= PROBATION_MS;
    if (!isSet || (isDue && confirms(storeMs))) {
      followWallClock();
    } else {
      warn();
    }
  }

  /**
   * Uses the store's clock only for the time elapsed since the newest restore point, so its
   * absolute time may be wrong.
   */
  private void judgeStart(long storeMs, RestorePoint.Name newest) {
    offsetMs = newest.timeMs() + storeMs - newest.storedMs() - monotonicMs();
    isSet = true;
    followedMs = monotonicMs();
    // The store's clock may have stepped forward while no broker ran.
    if (confirms(storeMs) || (newest.timeMs() < clock.wallMs() && clock.wallMs() < nowMs())) {
      followWallClock();
    } else {
      warn();
    }
  }

  private boolean confirms(long storeMs) {
    return Math.abs(clock.wallMs() - storeMs) <= Math.abs(nowMs() - storeMs) + SKEW_MS;
  }

  private void followWallClock() {
    followedMs = monotonicMs();
    offsetMs = clock.wallMs() - followedMs;
    isSet = true;
    hasWarned = false;
  }

  private void warn() {
    if (!hasWarned) {
      hasWarned = true;
      LOG.warn(
          "This machine's clock has jumped by {} ms, and restore points do not follow it for now. Check the time synchronization",
          clock.wallMs() - nowMs());
    }
  }

  private long monotonicMs() {
    return clock.monotonicNs() / 1_000_000;
  }
}
