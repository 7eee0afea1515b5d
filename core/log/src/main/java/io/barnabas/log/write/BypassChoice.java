package io.barnabas.log.write;

import io.barnabas.environment.DiskScheduler;
import io.barnabas.environment.Shard;
import io.barnabas.log.segment.Segment;

/**
 * Decides whether a log's groups bypass the journal. Large groups always do. While the device is
 * short of bytes, more and more logs with smaller groups are <em>elected</em>, and they return to
 * the journal as bytes become spare. Each log draws its own lot, so no shard needs to know the
 * others'. Confined to the log's shard.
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
  private static final int MIN_BACKLOG_BYTES = 16 << 10;

  /** Logs with a larger backlog are elected sooner, and stay longer. */
  private static final double USUAL_BACKLOG_BYTES = 48 << 10;

  /** One thread does the rounds, and could not fill a faster device. */
  private static final double MAX_ROUND_CAPACITY = 600e6;

  /** On a faster device, large groups gain more from overlapping their writes and syncs. */
  private static final double SLOW_CAPACITY = 140e6;

  private static final int LOTS = 1 << 16;

  private final Shard shard;
  private final DiskScheduler device;
  private final long largeBytes;

  /**
   * The bytes by which recent groups exceeded the bypass threshold. Smaller groups spend this
   * credit, so a busy log keeps bypassing the journal while its average group reaches the
   * threshold.
   */
  private long creditBytes;

  private long busyAtNs;
  private long drawnAtNs;
  private double backlogBytes;
  private boolean isElected;

  BypassChoice(Shard shard, DiskScheduler device, long largeBytes) {
    this.shard = shard;
    this.device = device;
    this.largeBytes = largeBytes;
  }

  boolean bypasses(WriteStep.Group group) {
    return isElected
        || (group.sizeBytes() >= largeBytes / SMALLEST_PART
            && group.sizeBytes() >= largeBytes - creditLeft());
  }

  /**
   * Whether bypassing groups share rounds, which saves requests and bounds the device's queue.
   * Large groups have no requests to save.
   */
  boolean usesRounds() {
    return (isElected && creditLeft() < largeBytes) || device.capacity() < SLOW_CAPACITY;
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
    if (device.capacity() >= MAX_ROUND_CAPACITY) {
      isElected = false;
      return;
    }
    backlogBytes += (active.sizeBytes() - active.writtenBytes() - backlogBytes) / 4;
    long nowNs = shard.clock().monotonicNs();
    if (nowNs - drawnAtNs < DiskScheduler.INTERVAL_NS) {
      return;
    }
    drawnAtNs = nowNs;
    double size = Math.min(4, backlogBytes / USUAL_BACKLOG_BYTES);
    // Second copies take about half of the capacity, so twice the missing share has to change over.
    double chance = isElected ? device.spareShare() / size : -2 * device.spareShare() * size;
    boolean changes = chance > 0 && shard.randomness().nextInt(LOTS) < chance * LOTS;
    isElected = isElected != changes && backlogBytes >= MIN_BACKLOG_BYTES;
  }
}
