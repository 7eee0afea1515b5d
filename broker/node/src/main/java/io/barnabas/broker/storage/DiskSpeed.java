package io.barnabas.broker.storage;

import io.barnabas.replication.InSyncChanges;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Judges a log directory by one sync time a second. To be used on the home shard. */
final class DiskSpeed {
  private static final Logger log = LoggerFactory.getLogger(DiskSpeed.class);

  /** A replica leaves for peers that are five times as fast, and stays out while they are twice. */
  private static final int LEAVE_FACTOR = 5;

  private static final int STAY_FACTOR = 2;

  /** So many fast syncs make up for a slow one, on a disk that was found slow. */
  private static final int SETBACK = 5;

  private static final int MAX_DOUBLINGS = 4;
  private static final long RELAPSE_NS = TimeUnit.MINUTES.toNanos(10);

  private final Path path;
  private final long timeoutChecks;
  private final RecentSyncs recent = new RecentSyncs();

  /** How many fast syncs would clear it. */
  private long doubt;

  private long lastSlowMs;
  private int relapses = -1;
  private long recoveredNs;
  private volatile boolean isSlow;

  /**
   * @param timeoutChecks half as many slow syncs make it slow, and so many fast ones well again
   */
  DiskSpeed(Path path, long timeoutChecks) {
    this.path = path;
    this.timeoutChecks = Math.max(1, timeoutChecks);
  }

  /** Any thread. */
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
   * @param isOut whether the replica on this disk is suspended already
   */
  boolean isFarSlowerThan(RecentSyncs peer, boolean isOut) {
    return isOut
        ? peer.fastestMs() < lastSlowMs / STAY_FACTOR
        : InSyncChanges.isSlow(recent.fastestMs())
            && peer.slowestMs() <= recent.fastestMs() / LEAVE_FACTOR;
  }
}
