package io.barnabas.broker.partition;

import io.barnabas.broker.partition.AppendAllowances.Allowance;
import io.barnabas.broker.partition.AppendAllowances.DiskSpace;

/**
 * Limits what one shard may append to a log directory without asking the others. To be used on that
 * shard.
 */
final class ShardAllowance {
  private final DiskSpace directory;
  private Allowance allowance;
  private long leftBytes;

  ShardAllowance(DiskSpace directory) {
    this.directory = directory;
    this.allowance = directory.allowance();
  }

  /** Takes room for an append; false where that would eat into the reserve. */
  boolean take(long bytes) {
    Allowance current = directory.allowance();
    if (current != allowance) {
      allowance = current;
      leftBytes = 0;
    }
    if (leftBytes < bytes) {
      leftBytes += current.take(bytes);
    }
    if (leftBytes < bytes) {
      return false;
    }
    leftBytes -= bytes;
    return true;
  }

  boolean isShort() {
    return leftBytes() < directory.capacity().shortBytes();
  }

  LastRoom lastRoom() {
    return directory.lastRoom();
  }

  long segmentBytes() {
    return directory.capacity().segmentBytes();
  }

  /** Whether the directory can't be used. */
  boolean hasFailed() {
    return directory.allowance().failed();
  }

  /** What may still be appended. */
  long leftBytes() {
    Allowance current = directory.allowance();
    return Math.max(current.leftBytes(), current == allowance ? leftBytes : 0);
  }
}
