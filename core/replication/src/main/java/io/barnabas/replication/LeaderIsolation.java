package io.barnabas.replication;

import io.barnabas.environment.EarlyVerdict;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a leader has lost contact with both the controller and its followers. Another broker
 * may be the leader by then, so clients should refresh their metadata instead of waiting. Confined
 * to the partition's shard.
 */
final class LeaderIsolation {
  private static final long FOLLOWER_SILENCE_MS = 1_500;

  /**
   * A load that saturates this disk also delays the followers' fetches and the controller's
   * commits. This is Kafka's session timeout.
   */
  private static final long FULL_SILENCE_MS = 9_000;

  private static final long CHECK_MS = 250;

  private final ReplicaWorld world;
  private final InSyncReplicas inSync;
  private final DataWaiters followers;
  private final OffsetWaiters commits;
  private final Runnable onIsolated;
  private long heardNs;

  /** The periodic check. Null unless appends are waiting, so an idle partition has no task. */
  private @Nullable Task watch;

  /** Null until the first false alarm, because each partition has an instance. */
  private @Nullable EarlyVerdict verdict;

  private boolean isAlarmed;
  private boolean isDeposed;

  /**
   * @param followers the follower fetches that wait for records
   * @param commits the appends that wait for followers
   * @param onIsolated called each time that the leader is found isolated
   */
  LeaderIsolation(
      ReplicaWorld world,
      InSyncReplicas inSync,
      DataWaiters followers,
      OffsetWaiters commits,
      Runnable onIsolated) {
    this.onIsolated = onIsolated;
    this.world = world;
    this.inSync = inSync;
    this.followers = followers;
    this.commits = commits;
    heardNs = world.shard().clock().monotonicNs();
  }

  void onHeard(long timeNs) {
    if (timeNs > heardNs) {
      if (isAlarmed) {
        isAlarmed = false;
        if (verdict == null) {
          verdict = new EarlyVerdict(world.shard().clock(), FOLLOWER_SILENCE_MS, FULL_SILENCE_MS);
        }
        verdict.onRecovery(TimeUnit.NANOSECONDS.toMillis(timeNs - heardNs));
      }
      heardNs = timeNs;
    }
  }

  /** Also counts fetch session activity, since an idle follower's fetches skip this partition. */
  private boolean areFollowersSilent() {
    long nowNs = world.shard().clock().monotonicNs();
    onHeard(followers.activeNs(nowNs));
    long earlyMs = verdict == null ? FOLLOWER_SILENCE_MS : verdict.timeoutMs();
    long allowedMs = world.inSyncChanges().hasSlowWrites() ? FULL_SILENCE_MS : earlyMs;
    return nowNs - heardNs > TimeUnit.MILLISECONDS.toNanos(allowedMs);
  }

  /** Makes the leader count as isolated from now on, even if it still has contact. */
  void onDeposed() {
    if (!isDeposed) {
      isDeposed = true;
      check();
    }
  }

  /** If no other replica can be running, the leader has no successor and keeps serving. */
  boolean isIsolated() {
    boolean isIsolated =
        isDeposed
            || (inSync.size() > 1
                && world.inSyncChanges().isOutOfTouch()
                && areFollowersSilent()
                && inSync.mayRunCount() > 0);
    if (isIsolated) {
      followers.signal(); // so that a follower's next fetch can clear the alarm
      isAlarmed = true;
      onIsolated.run();
    }
    return isIsolated;
  }

  static RefusedException refusal() {
    return new RefusedException(
        ErrorCode.NOT_LEADER_OR_FOLLOWER,
        "this broker has handed over leadership, or lost contact with the controller and the followers");
  }

  /** Fails the waiting appends as soon as the leader is isolated. */
  void watchCommits() {
    if (watch == null) {
      watch = new Tasks(world.shard()).every("leader isolation check", CHECK_MS, this::check);
    }
  }

  private void check() {
    if (isIsolated()) {
      commits.fail(refusal());
    }
    if (commits.isEmpty()) {
      stopWatching();
    }
  }

  /** Called when no append is waiting any more. */
  void stopWatching() {
    if (watch != null) {
      watch.cancel();
      watch = null;
    }
  }
}
