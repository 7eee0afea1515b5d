package io.barnabas.coordinator.share.delivery;

import io.barnabas.environment.DividedMemory;
import io.barnabas.environment.StateMemory;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;

/**
 * The heap limit for the share partitions of one shard. In-flight records have a separate quota:
 * they would otherwise use all free memory, and limiting them only shrinks the window, without
 * rejecting requests.
 */
public final class LockMemory {
  /** Includes room for {@link #GUARANTEED_RECORDS}. */
  private static final int PARTITION_BYTES = 2_560;

  /** A share partition may always have this many unfinished records, so it never starves. */
  static final int GUARANTEED_RECORDS = 4;

  private final StateMemory.Account partitions;
  private final DividedMemory.Part records;
  private long partitionBytes;

  public LockMemory(StateMemory.Account partitions, DividedMemory.Part records) {
    this.partitions = partitions;
    this.records = records;
  }

  public long usedBytes() {
    return partitionBytes + records.usedBytes();
  }

  /** Returns the worst-case size of an unfinished record, which is when it has its own span. */
  static int bytesPerRecord(boolean isOrderedByKey) {
    return isOrderedByKey ? 392 : 160;
  }

  void addPartition() {
    if (!partitions.hasRoomFor(PARTITION_BYTES)) {
      throw new RefusedException(
          ErrorCode.UNKNOWN_SERVER_ERROR,
          "The broker's memory for share partitions is full: raise the heap");
    }
    partitions.add(PARTITION_BYTES);
    partitionBytes += PARTITION_BYTES;
  }

  void removePartition() {
    partitions.add(-PARTITION_BYTES);
    partitionBytes -= PARTITION_BYTES;
  }

  /** A negative value releases memory. */
  void addRecords(long bytes) {
    records.add(bytes);
  }

  long freeBytes() {
    return Math.max(0, records.limitBytes() - records.usedBytes());
  }
}
