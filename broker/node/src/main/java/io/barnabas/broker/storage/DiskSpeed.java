package io.barnabas.broker.storage;

import io.barnabas.replication.InSyncChanges;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a log directory is slow, from one sync time per second. Confined to the home
 * shard.
 */
final class DiskSpeed {
  private static final Logger log = LoggerFactory.getLogger(DiskSpeed.class);

  /**
   * A replica leaves the ISR if its peers are five times as fast, and stays out while they are
   * twice as fast.
   */
  private static final int LEAVE_FACTOR = 5;

  private static final int STAY_FACTOR = 2;

  /** On a disk marked as slow, each slow sync cancels this many fast syncs. */
  private static final int SETBACK = 5;

  private static final int MAX_DOUBLINGS = 4;
  private static final long RELAPSE_NS = TimeUnit.MINUTES.toNanos(10);

  private final Path path;
  private final long timeoutChecks;
  private final RecentSyncs recent = new RecentSyncs();

  /** The number of fast syncs needed until the disk counts as healthy. */
  private long doubt;

  private long lastSlowMs;
  private int relapses = -1;
  private long recoveredNs;
  private volatile boolean isSlow;

  /**
   * A disk is marked as slow after {@code timeoutChecks / 2} slow syncs, and as healthy again after
   * {@code timeoutChecks} fast syncs.
   */
  DiskSpeed(Path path, long timeoutChecks) {
    this.path = path;
    this.timeoutChecks = Math.max(1, timeoutChecks);
  }

  /** May be called from any thread. */
  boolean isSlow() {
    return isSlow;
  }

  boolean isInDoubt() {
    return doubt > 0;
  }

  void add(long syncMs, long nowNs) {
    recent.add(syncMs);
    if (InSyncChanges.isSlow(syncMs)) {
      onSlowSync(syncMs, nowNs);
    } else if (doubt > 0 && --doubt == 0 && isSlow) {
      isSlow = false;
      recoveredNs = nowNs;
      log.info("Log directory {} is no longer slow", path);
    }
  }

  private void onSlowSync(long syncMs, long nowNs) {
    lastSlowMs = syncMs;
    if (isSlow) {
      doubt = Math.min(doubt + SETBACK, timeoutChecks << relapses);
    } else if (++doubt >= Math.max(RecentSyncs.COUNT, timeoutChecks / 2)) {
      isSlow = true;
      relapses = nowNs - recoveredNs < RELAPSE_NS ? Math.min(relapses + 1, MAX_DOUBLINGS) : 0;
      doubt = timeoutChecks << relapses;
      log.warn(
          "Log directory {} is slow: a sync takes {} ms. Its replicas leave the ISR where enough faster ones remain",
          path,
          syncMs);
    }
  }

  /**
   * Compares this disk with a peer's.
   *
   * @param isOut whether the replica on this disk is already suspended
   */
  boolean isFarSlowerThan(RecentSyncs peer, boolean isOut) {
    return isOut
        ? peer.fastestMs() < lastSlowMs / STAY_FACTOR
        : InSyncChanges.isSlow(recent.fastestMs())
            && peer.slowestMs() <= recent.fastestMs() / LEAVE_FACTOR;
  }
}
