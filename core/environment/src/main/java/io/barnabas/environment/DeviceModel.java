package io.barnabas.environment;

import java.util.EnumMap;
import java.util.Map;

/**
 * Learns a device's limit from the latency of commits. The device is <em>saturated</em> in an
 * interval if it is rarely idle, and nearly all commits take longer than they do at rest. The bytes
 * that it moves then are its <em>capacity</em>. Not thread-safe.
 */
final class DeviceModel {
  static final long INTERVAL_NS = 250_000_000;

  private static final double SECOND_NS = 1e9;
  private static final double REPORTED_NS = 10 * SECOND_NS;
  private static final double RECENT_NS = 2 * SECOND_NS;
  private static final double FORGET_NS = 600 * SECOND_NS;

  /** A busy CPU delays a commit this much, even on an idle device. */
  private static final long NOISE_NS = 2_000_000;

  private static final double FIRST_RESTING_NS = 5e6;
  private static final int MIN_COMMITS = 4;

  /** Common volumes reach both caps with requests of about this size. */
  private static final int BALANCED_REQUEST_BYTES = 64 << 10;

  // Volumes with few requests allow more bytes for each.
  private static final int FEW_REQUESTS_PER_SECOND = 600;
  private static final int BALANCED_BYTES_OF_FEW = 112 << 10;

  /** The most that appends leave to lagging readers and replicas by writing once. */
  private static final double CATCH_UP_SHARE = 0.1;

  // Appends lack bytes above the high share, and have some to spare below the low one.
  private static final double HIGH_SHARE = 0.85;
  private static final double LOW_SHARE = 0.75;

  // Offered when the device has not been saturated for a while, so that a raised cap is found.
  private static final double PROBE_AFTER_NS = 120 * SECOND_NS;
  private static final double PROBE_SHARE = 0.02;

  private final Map<DiskUse, Account> accounts = new EnumMap<>(DiskUse.class);
  private Interval current;
  private long busyUntilNs;

  private double restingNs = FIRST_RESTING_NS;
  private double capacity = Double.POSITIVE_INFINITY;
  private double learnedCapacity;
  private double recentBytes;
  private double recentRequests;
  private double spareShare = 1;
  private double demandShare;
  private double saturation;
  private double byteSaturation;
  private long saturatedAtNs;
  private boolean wasSaturated;
  private boolean hasLargeRequests;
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

    Interval(long startNs) {
      this.startNs = startNs;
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
    // A broker that starts under load may never see its device at rest.
    restingNs = Math.min(restingNs, 3.0 * latencyNs);
    noteBusy(nowNs - tookNs, nowNs);
    current.commits++;
    current.commitNs += latencyNs;
    current.queuedCommits += latencyNs > 1.5 * restingNs + NOISE_NS ? 1 : 0;
    return latencyNs > 2 * (restingNs + NOISE_NS);
  }

  /** Evaluates the current interval if it is over, and returns whether it was. */
  boolean advance(long nowNs) {
    Interval ended = current;
    double lengthNs = (double) (nowNs - ended.startNs);
    if (lengthNs < (ended.commits < MIN_COMMITS ? RECENT_NS : INTERVAL_NS)) {
      return false;
    }
    current = new Interval(nowNs);
    if (ended.commits >= 2 * MIN_COMMITS) {
      restingNs = Math.min(restingNs, (double) ended.commitNs / ended.commits);
    }
    double seconds = lengthNs / SECOND_NS;
    double recent = Math.min(1, lengthNs / RECENT_NS);
    recentBytes += (ended.bytes / seconds - recentBytes) * recent;
    recentRequests += (ended.requests / seconds - recentRequests) * recent;
    boolean isSaturated =
        ended.busyNs > 0.6 * lengthNs && ended.queuedCommits > 0.6 * ended.commits;
    // The first saturated interval also spends the allowance that the volume has saved.
    // A hiccup shows as a sudden drop, whereas a lower cap lasts until the average has followed.
    if (isSaturated
        && wasSaturated
        && ended.bytes / seconds > 0.8 * recentBytes
        && ended.busyNs > 0.9 * lengthNs) {
      learnCapacity(ended, ended.bytes / seconds);
    }
    wasSaturated = isSaturated;
    saturatedAtNs = isSaturated ? nowNs : saturatedAtNs;
    boolean isDisproved = !isSaturated && recentBytes > 1.25 * learnedCapacity;
    capacity =
        isDisproved || nowNs - saturatedAtNs > FORGET_NS
            ? Double.POSITIVE_INFINITY
            : Math.max(capacity, recentBytes);
    double demand = hasLargeRequests ? demandIn(capacity * seconds) : 0;
    demandShare += (demand - demandShare) * Math.min(1, lengthNs / SECOND_NS);
    double spare = Math.clamp(demandShare, LOW_SHARE, HIGH_SHARE) - demandShare;
    // Write-back comes in bursts, so a device at its limit is not saturated in every interval.
    boolean isTight =
        isSaturated
            || (nowNs - saturatedAtNs < PROBE_AFTER_NS && recentBytes > LOW_SHARE * capacity);
    spareShare = isTight ? spare : Math.max(spare, PROBE_SHARE);

    // Admission keeps most commits fast, so a limit also shows in work that never stops waiting.
    boolean isHeldBack =
        ended.waitingNs > 0.9 * lengthNs && ended.queuedCommits > 0.1 * ended.commits;
    // Housekeeping gets a large share only of a device that nobody else needs.
    boolean hasSpare = ended.housekeepingBytes > ended.bytes / 5 && !isNeededByAppends();
    report((isTight || isHeldBack) && !hasSpare, seconds, Math.min(1, lengthNs / REPORTED_NS));
    return true;
  }

  private long bytesInInterval(DiskUse use) {
    Account account = account(use);
    return account.bytes - account.earlierBytes;
  }

  /**
   * Many small segment syncs may use up the requests, which says nothing about the cap on bytes.
   */
  private void learnCapacity(Interval ended, double bytesPerSecond) {
    if (bytesInInterval(DiskUse.APPEND) < ended.bytes / 10
        || ended.bytes > ended.requests * DiskMeter.REQUEST_BYTES / 2) {
      capacity = capacity > 1.25 * bytesPerSecond ? 1.1 * bytesPerSecond : capacity;
      capacity += (bytesPerSecond - capacity) / 4;
      learnedCapacity = capacity;
      hasLargeRequests = recentBytes >= recentRequests * BALANCED_REQUEST_BYTES;
    }
  }

  /**
   * Writing once takes more requests, so a device that keeps its byte rate with it had some to
   * spare.
   */
  private boolean looksShortOfBytes() {
    boolean writesOnce = account(DiskUse.APPEND).bytesPerSecond > capacity / 5;
    int balancedBytes =
        recentRequests < FEW_REQUESTS_PER_SECOND ? BALANCED_BYTES_OF_FEW : BALANCED_REQUEST_BYTES;
    return (writesOnce && recentBytes > LOW_SHARE * capacity)
        || recentBytes >= recentRequests * balancedBytes;
  }

  /** Counts journaled bytes twice at once, since their write-back comes later and in bursts. */
  private double demandIn(double capacityBytes) {
    long appends = 2 * bytesInInterval(DiskUse.JOURNAL) + bytesInInterval(DiskUse.APPEND);
    long catchUp = bytesInInterval(DiskUse.COLD_READ) + bytesInInterval(DiskUse.REBUILD);
    return appends / capacityBytes + Math.min(CATCH_UP_SHARE, catchUp / capacityBytes);
  }

  /** Whether appends alone could use all of the device. */
  boolean isNeededByAppends() {
    return demandShare > HIGH_SHARE
        || (account(DiskUse.APPEND).bytesPerSecond > capacity / 10
            && demandShare > LOW_SHARE - CATCH_UP_SHARE);
  }

  private void report(boolean isTight, double seconds, double weight) {
    boolean lacksBytes = isTight && looksShortOfBytes();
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

  /** In bytes per second; infinite unless the device was saturated in the last ten minutes. */
  double capacity() {
    return capacity;
  }

  double spareShare() {
    return spareShare;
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
