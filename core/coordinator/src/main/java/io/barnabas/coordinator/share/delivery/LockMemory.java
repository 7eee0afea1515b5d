package io.barnabas.coordinator.share.delivery;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;

/** The heap that the share partitions of one shard may take. */
public final class LockMemory {
  /** With {@link #GUARANTEED_RECORDS}. */
  private static final int PARTITION_BYTES = 2_560;

  /** A share partition may always have so many unfinished records, and so never starves. */
  static final int GUARANTEED_RECORDS = 4;

  private final long limitBytes;
  private long partitionBytes;
  private long recordBytes;

  public LockMemory(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  public long usedBytes() {
    return partitionBytes + recordBytes;
  }

  /** What one unfinished record takes at most: when it is a span of its own. */
  static int bytesPerRecord(boolean isOrderedByKey) {
    return isOrderedByKey ? 392 : 160;
  }

  /** Records are not counted here: they drain, and a new partition takes their place. */
  void addPartition() {
    if (partitionBytes + PARTITION_BYTES > limitBytes) {
      throw new RefusedException(
          ErrorCode.UNKNOWN_SERVER_ERROR,
          "The broker's memory for share partitions is full: raise the heap");
    }
    partitionBytes += PARTITION_BYTES;
  }

  void removePartition() {
    partitionBytes -= PARTITION_BYTES;
  }

  /** Negative bytes are given back. */
  void addRecords(long bytes) {
    recordBytes += bytes;
  }

  long freeBytes() {
    return Math.max(0, limitBytes - usedBytes());
  }
}
