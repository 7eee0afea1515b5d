package io.barnabas.broker.storage;

import io.barnabas.replication.InSyncChanges;
import io.barnabas.replication.LateWrites;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a log directory is slow, from its stalls and one sync time per second. Confined
 * to the home shard.
 */
final class DiskSpeed {
  private static final Logger log = LoggerFactory.getLogger(DiskSpeed.class);

  /**
   * A replica leaves the ISR if its peers are five times as fast, and stays out while they are
   * twice as fast.
   */
  private static final int LEAVE_FACTOR = 5;

  private static final int STAY_FACTOR = 2;

  /** A disk whose syncs are short again may always have been a few times slower than its peers. */
  private static final int SHORT_SYNC_STAY_FACTOR = 4;

  /** On a disk marked as slow, each slow sync cancels this many fast syncs. */
  private static final int SETBACK = 5;

  /** The fast syncs after which a disk that has only stalled is healthy again. */
  private static final int CHECKS_AFTER_STALL = 3;

  private static final int MAX_DOUBLINGS = 4;

  private static final long RELAPSE_NS = TimeUnit.MINUTES.toNanos(10);

  private final Path path;
  private final long timeoutChecks;
  private final RecentSyncs recent = new RecentSyncs();

  /** The number of fast syncs needed until the disk counts as healthy. */
  private double doubt;

  /** Whether the last sync may be slow compared with the peers', which have yet to report. */
  private boolean awaitsPeers;

  private long lastSlowMs;
  private int relapses = -1;
  private long recoveredNs;
  private volatile boolean isSlow;

  /** The number of fast syncs needed until the last stall is over. */
  private long stallDoubt;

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
    return doubt > 0 || stallDoubt > 0 || awaitsPeers;
  }

  /** Whether the disk is slow, or has just stalled. */
  boolean isAvoided() {
    return isSlow || stallDoubt > 0;
  }

  /**
   * @param peersMs the sync time of other brokers, if it is known
   */
  void add(long syncMs, OptionalLong peersMs, long nowNs) {
    recent.add(syncMs);
    boolean isNotable = syncMs >= LateWrites.NOTABLE_MS;
    awaitsPeers = isNotable && peersMs.isEmpty() && !awaitsPeers;
    if (InSyncChanges.isSlow(syncMs)) {
      onSlowSync(syncMs, 1, nowNs);
    } else if (isNotable
        && syncMs / (isSlow ? SHORT_SYNC_STAY_FACTOR : LEAVE_FACTOR) > peersMs.orElse(syncMs)) {
      // Not >=, because the peers' time is rounded down.
      onSlowSync(syncMs, 0.5, nowNs);
    } else {
      onFastSync(nowNs);
    }
  }

  private void onFastSync(long nowNs) {
    recoveredNs = isAvoided() ? nowNs : recoveredNs;
    doubt = Math.max(0, doubt - 1);
    stallDoubt = Math.max(0, stallDoubt - 1);
    if (doubt == 0 && isSlow) {
      isSlow = false;
      log.info("Log directory {} is no longer slow", path);
    }
  }

  private void onSlowSync(long syncMs, double weight, long nowNs) {
    lastSlowMs = syncMs;
    doubt =
        isSlow ? Math.min(doubt + SETBACK, (double) (timeoutChecks << relapses)) : doubt + weight;
    if (!isSlow && doubt >= Math.max(RecentSyncs.COUNT, timeoutChecks / 2)) {
      countRelapse(nowNs);
      isSlow = true;
      doubt = (double) (timeoutChecks << relapses);
      log.warn(
          "Log directory {} is slow: a sync takes {} ms. Its replicas leave the ISR where enough faster ones remain",
          path,
          syncMs);
    }
  }

  /** Replicas leave the ISR because a sync hangs. They stay out until a few syncs were fast. */
  void onStall(long stalledMs, long nowNs) {
    lastSlowMs = Math.max(lastSlowMs, stalledMs);
    if (!isAvoided()) {
      log.warn(
          "Log directory {} has stalled, and other brokers' disks have not. Its replicas leave each ISR that can spare them",
          path);
    }
    countRelapse(nowNs);
    stallDoubt = (long) CHECKS_AFTER_STALL << relapses;
  }

  private void countRelapse(long nowNs) {
    if (!isAvoided()) {
      relapses = nowNs - recoveredNs < RELAPSE_NS ? Math.min(relapses + 1, MAX_DOUBLINGS) : 0;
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
        : recent.fastestMs() >= LateWrites.NOTABLE_MS
            && peer.slowestMs() < recent.fastestMs() / LEAVE_FACTOR;
  }
}
