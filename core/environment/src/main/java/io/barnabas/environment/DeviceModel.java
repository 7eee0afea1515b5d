package io.barnabas.environment;

import java.util.EnumMap;
import java.util.LongSummaryStatistics;
import java.util.Map;

/**
 * Measures a device's traffic and the latency of its commits, and reports whether it is at a limit.
 * The device is <em>saturated</em> in an interval if it is rarely idle, and most commits take
 * longer than they do at rest. That verdict steers nothing. Not thread-safe.
 */
final class DeviceModel {
  private static final long INTERVAL_NS = 250_000_000;

  private static final double SECOND_NS = 1e9;
  private static final double REPORTED_NS = 10 * SECOND_NS;
  private static final double RECENT_NS = 2 * SECOND_NS;

  /** A busy CPU delays a commit this much, even on an idle device. */
  private static final long NOISE_NS = 2_000_000;

  private static final double FIRST_RESTING_NS = 5e6;
  private static final int MIN_COMMITS = 4;

  /** Common volumes reach both caps with requests of about this size. */
  private static final int BALANCED_REQUEST_BYTES = 64 << 10;

  // Volumes with few requests allow more bytes for each.
  private static final int FEW_REQUESTS_PER_SECOND = 600;
  private static final int BALANCED_BYTES_OF_FEW = 112 << 10;

  /** A piece keeps the device busy for this long, or for two of its latencies. */
  private static final double PIECE_NS = 3e6;

  private final Map<DiskUse, Account> accounts = new EnumMap<>(DiskUse.class);
  private Interval current;
  private long busyUntilNs;

  private double restingNs = FIRST_RESTING_NS;

  /** No recent commit was faster. A device that is never at rest shows its latency only here. */
  private long floorNs = Long.MAX_VALUE;

  private double recentBytes;
  private double recentRequests;
  private double lastBytes;
  private double saturation;
  private double byteSaturation;
  private boolean isAtLimit;

  private static final class Account {
    long bytes;
    long requests;
    long earlierBytes;
    long earlierRequests;
    double bytesPerSecond;
    double requestsPerSecond;
  }

  private static final class Interval {
    final long startNs;
    long bytes;
    long requests;
    long housekeepingBytes;
    long busyNs;
    long waitingNs;
    long commitNs;
    int commits;
    int queuedCommits;

    // The durations of commits of at most one piece, without and with other work beside them.
    final LongSummaryStatistics alone = new LongSummaryStatistics();
    final LongSummaryStatistics beside = new LongSummaryStatistics();

    Interval(long startNs) {
      this.startNs = startNs;
    }

    /** At a cap, other work would have delayed the commits beside it. */
    boolean showsOwnLatency() {
      return Math.min(alone.getCount(), beside.getCount()) >= MIN_COMMITS / 2
          && beside.getAverage() < 1.1 * alone.getAverage();
    }
  }

  DeviceModel(long nowNs) {
    current = new Interval(nowNs);
    busyUntilNs = nowNs;
  }

  private Account account(DiskUse use) {
    return accounts.computeIfAbsent(use, unused -> new Account());
  }

  void count(DiskUse use, long bytes) {
    long requests = Math.max(1, Math.ceilDiv(bytes, DiskMeter.REQUEST_BYTES));
    Account account = account(use);
    account.bytes += bytes;
    account.requests += requests;
    current.bytes += bytes;
    current.housekeepingBytes += use.canWait() ? bytes : 0;
    current.requests += requests;
  }

  /** Notes that the device has had work since a time. */
  void noteBusy(long sinceNs, long nowNs) {
    current.busyNs += Math.min(nowNs - sinceNs, nowNs - busyUntilNs);
    busyUntilNs = nowNs;
  }

  /** Notes that background work has waited this long for admission. */
  void noteWaiting(long durationNs) {
    current.waitingNs += durationNs;
  }

  /** Returns whether the commit took longer than background work may make it. */
  boolean noteCommit(long bytes, long tookNs, long nowNs) {
    long latencyNs = tookNs / Math.ceilDiv(bytes, DiskMeter.MAX_PIECE_BYTES);
    boolean wasAtRest = nowNs - busyUntilNs > 2 * tookNs;
    if (wasAtRest && bytes <= DiskMeter.REQUEST_BYTES) {
      restingNs += (Math.min((double) latencyNs, 2 * restingNs + NOISE_NS) - restingNs) / 8;
    }
    floorNs = Math.min(floorNs, tookNs);
    if (bytes <= DiskMeter.MAX_PIECE_BYTES) {
      (nowNs - busyUntilNs >= tookNs ? current.alone : current.beside).accept(tookNs);
    }
    restingNs = Math.max((double) floorNs, Math.min(restingNs, 3.0 * latencyNs));
    noteBusy(nowNs - tookNs, nowNs);
    current.commits++;
    current.commitNs += latencyNs;
    current.queuedCommits += latencyNs > 1.5 * restingNs + NOISE_NS ? 1 : 0;
    return latencyNs > 2 * (restingNs + NOISE_NS);
  }

  /** Evaluates the current interval if it is over, and returns whether it was. */
  boolean advance(long nowNs, boolean writesOnce) {
    Interval ended = current;
    double lengthNs = (double) (nowNs - ended.startNs);
    if (lengthNs < (ended.commits < MIN_COMMITS ? RECENT_NS : INTERVAL_NS)) {
      return false;
    }
    current = new Interval(nowNs);
    if (ended.commits >= 2 * MIN_COMMITS) {
      restingNs = Math.min(restingNs, (double) ended.commitNs / ended.commits);
    }
    if (ended.showsOwnLatency()) {
      floorNs = Math.min(ended.alone.getMin(), ended.beside.getMin());
    }
    double seconds = lengthNs / SECOND_NS;
    double recent = Math.min(1, lengthNs / RECENT_NS);
    lastBytes = ended.bytes / seconds;
    recentBytes += (ended.bytes / seconds - recentBytes) * recent;
    recentRequests += (ended.requests / seconds - recentRequests) * recent;
    boolean isSaturated =
        ended.busyNs > 0.6 * lengthNs && ended.queuedCommits > 0.6 * ended.commits;
    // Admission keeps most commits fast, so a limit also shows in work that never stops waiting.
    boolean isHeldBack =
        ended.waitingNs > 0.9 * lengthNs && ended.queuedCommits > 0.1 * ended.commits;
    // Housekeeping gets a large share only of a device that nobody else needs.
    boolean hasSpare = ended.housekeepingBytes > ended.bytes / 5;
    boolean isTight = writesOnce || ((isSaturated || isHeldBack) && !hasSpare);
    boolean lacksBytes = writesOnce || (isTight && hasLargeRequests());
    report(isTight, lacksBytes, seconds, Math.min(1, lengthNs / REPORTED_NS));
    return true;
  }

  private boolean hasLargeRequests() {
    int balancedBytes =
        recentRequests < FEW_REQUESTS_PER_SECOND ? BALANCED_BYTES_OF_FEW : BALANCED_REQUEST_BYTES;
    return recentBytes >= recentRequests * balancedBytes;
  }

  private void report(boolean isTight, boolean lacksBytes, double seconds, double weight) {
    saturation += ((isTight ? 1 : 0) - saturation) * weight;
    byteSaturation += ((lacksBytes ? 1 : 0) - byteSaturation) * weight;
    isAtLimit = saturation > (isAtLimit ? 0.3 : 0.6);
    for (Account it : accounts.values()) {
      it.bytesPerSecond += ((it.bytes - it.earlierBytes) / seconds - it.bytesPerSecond) * weight;
      it.requestsPerSecond +=
          ((it.requests - it.earlierRequests) / seconds - it.requestsPerSecond) * weight;
      it.earlierBytes = it.bytes;
      it.earlierRequests = it.requests;
    }
  }

  long restingNs() {
    return (long) restingNs;
  }

  /** Follows the bytes that the device has lately moved, whatever its limit may be. */
  int pieceBytes() {
    double bytes = Math.max(lastBytes, recentBytes) * Math.max(PIECE_NS, 2 * restingNs) / SECOND_NS;
    return Math.clamp(
        (long) bytes & -DiskMeter.REQUEST_BYTES,
        DiskMeter.REQUEST_BYTES,
        DiskMeter.MAX_PIECE_BYTES);
  }

  /** The rates include the open interval, which may last long enough to hide a burst. */
  DiskLoad load(long nowNs) {
    double kept = 1 - (nowNs - current.startNs) / REPORTED_NS;
    double weight = SECOND_NS / REPORTED_NS;
    Map<DiskUse, DiskLoad.Traffic> totals = new EnumMap<>(DiskUse.class);
    Map<DiskUse, DiskLoad.Traffic> rates = new EnumMap<>(DiskUse.class);
    for (DiskUse use : DiskUse.values()) {
      if (use != DiskUse.COMPUTE) {
        Account it = account(use);
        totals.put(use, new DiskLoad.Traffic((double) it.bytes, (double) it.requests));
        rates.put(
            use,
            new DiskLoad.Traffic(
                kept * it.bytesPerSecond + weight * (it.bytes - it.earlierBytes),
                kept * it.requestsPerSecond + weight * (it.requests - it.earlierRequests)));
      }
    }
    DiskLoad.Shortage lacking =
        byteSaturation > saturation / 2 ? DiskLoad.Shortage.BYTES : DiskLoad.Shortage.REQUESTS;
    return new DiskLoad(totals, rates, saturation, isAtLimit ? lacking : DiskLoad.Shortage.NONE);
  }
}
