package io.barnabas.log.write;

import io.barnabas.environment.DiskScheduler;
import io.barnabas.environment.Shard;
import io.barnabas.log.segment.Segment;

/**
 * Decides whether a log's groups bypass the journal. Large groups always do. While the device has
 * no room for second copies, so do small groups of a log with enough unacknowledged bytes. Confined
 * to the log's shard.
 */
final class BypassChoice {
  private static final int SMALLEST_PART = 16;
  private static final long MAX_CREDIT_BYTES = 2 << 20;

  /**
   * Credit expires after this idle time: the disk is keeping up, so the journal's single sync is
   * faster than the two of a bypass.
   */
  private static final long IDLE_NS = 250_000_000;

  /** With less unacknowledged data, a request of the log's own saves too few bytes. */
  private static final int MIN_IN_FLIGHT_BYTES = 24 << 10;

  private final Shard shard;
  private final DiskScheduler device;
  private final int logHash;
  private final long largeBytes;

  /**
   * The bytes by which recent groups exceeded the bypass threshold. Smaller groups spend this
   * credit, so a busy log keeps bypassing the journal while its average group reaches the
   * threshold.
   */
  private long creditBytes;

  private long busyAtNs;
  private double inFlightBytes;

  BypassChoice(Shard shard, DiskScheduler device, int logHash, long largeBytes) {
    this.shard = shard;
    this.device = device;
    this.logHash = logHash;
    this.largeBytes = largeBytes;
  }

  boolean bypasses(WriteStep.Group group) {
    return (device.writesOnce(logHash) && inFlightBytes >= MIN_IN_FLIGHT_BYTES)
        || (group.sizeBytes() >= largeBytes / SMALLEST_PART
            && group.sizeBytes() >= largeBytes - creditLeft());
  }

  /**
   * Whether bypassing groups share rounds, which saves requests and bounds the device's queue. On a
   * fast device, large groups gain more from being copied and synced in parallel.
   */
  boolean usesRounds() {
    return (device.writesOnce(logHash) && creditLeft() < largeBytes) || device.isSlow();
  }

  private long creditLeft() {
    return shard.clock().monotonicNs() - busyAtNs > IDLE_NS ? 0 : creditBytes;
  }

  void noteBypassing(WriteStep.Group group) {
    creditBytes = Math.clamp(creditLeft() + group.sizeBytes() - largeBytes, 0, MAX_CREDIT_BYTES);
    noteBusy();
  }

  void noteBusy() {
    busyAtNs = shard.clock().monotonicNs();
  }

  /** To be called after any group has started. The outcome applies to the following groups. */
  void reconsider(Segment active) {
    inFlightBytes += (active.sizeBytes() - active.writtenBytes() - inFlightBytes) / 4;
  }
}
