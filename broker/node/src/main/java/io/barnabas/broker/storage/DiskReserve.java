package io.barnabas.broker.storage;

import io.barnabas.broker.partition.AppendAllowances.Capacity;
import io.barnabas.log.directory.DiskSpace;

/**
 * Keeps room free in each log directory that producers may not use, for what must go on: committed
 * offsets, metadata, checkpoints.
 *
 * @param bytes {@code log.disk.reserve.bytes}; -1 for a hundredth of the file system, at most 1 GiB
 */
public record DiskReserve(long bytes) {
  public static final DiskReserve DEFAULT = new DiskReserve(-1);

  private static final long MAX_DEFAULT_BYTES = 1L << 30;
  private static final int DEFAULT_SHARE = 100;
  private static final int SEGMENTS_PER_DISK = 200;

  /** Less than a batch may have. */
  private static final long NEARLY_FULL_BYTES = 1 << 20;

  public boolean isReachedBy(DiskSpace room) {
    return allowed(room) < NEARLY_FULL_BYTES;
  }

  /** Whether producers have less than a twentieth of the disk left, and less than 1 GiB. */
  boolean isNear(DiskSpace room) {
    return allowed(room) < Math.min(MAX_DEFAULT_BYTES, room.totalBytes() / 20);
  }

  /**
   * A directory is short of space below a tenth of its disk, and below 2 GiB.
   *
   * @param limitBytes what the node's logs may hold; -1 for no limit
   */
  static Capacity capacityOf(DiskSpace room, long limitBytes) {
    long bytes = limitBytes < 0 ? room.totalBytes() : Math.min(limitBytes, room.totalBytes());
    return new Capacity(shortBytes(room.totalBytes()), bytes / SEGMENTS_PER_DISK);
  }

  private static long shortBytes(long totalBytes) {
    return Math.min(2 * MAX_DEFAULT_BYTES, totalBytes / 10);
  }

  /** The free space, with the reserve, below which a disk of this size is short of space. */
  public long shortBelowBytes(long totalBytes) {
    return sum(reservedBytes(totalBytes), shortBytes(totalBytes));
  }

  private long reservedBytes(long totalBytes) {
    return bytes >= 0 ? bytes : Math.min(MAX_DEFAULT_BYTES, totalBytes / DEFAULT_SHARE);
  }

  /** Bytes that producers may still write. */
  public long allowed(DiskSpace room) {
    return Math.max(0, room.usableBytes() - reservedBytes(room.totalBytes()));
  }

  /** Adds the room of two directories. Elastic file systems report 8 EiB each. */
  public static long sum(long bytes, long moreBytes) {
    return bytes + Math.min(moreBytes, Long.MAX_VALUE - bytes);
  }
}
