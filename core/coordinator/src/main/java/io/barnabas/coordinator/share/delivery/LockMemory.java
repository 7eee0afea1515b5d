package io.barnabas.coordinator.share.delivery;

import io.barnabas.environment.DividedMemory;
import io.barnabas.environment.Internal;
import io.barnabas.environment.StateMemory;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;

/**
 * The heap that the share partitions of one shard may take. Their records have a share of their
 * own: they would take whatever is free, and a smaller window refuses nobody.
 */
public final class LockMemory {
  /** With {@link #GUARANTEED_RECORDS}. */
  private static final int PARTITION_BYTES = 2_560;

  /** A share partition may always have so many unfinished records, and so never starves. */
  static final int GUARANTEED_RECORDS = 4;

  private final StateMemory.Account partitions;
  private final DividedMemory.Part records;
  private long partitionBytes;

  /**
   * @deprecated use the constructor that takes an account
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester")
  public LockMemory(long limitBytes) {
    this(StateMemory.fixed(limitBytes), new DividedMemory(limitBytes, 1).newPart());
  }

  @Internal
  public LockMemory(StateMemory.Account partitions, DividedMemory.Part records) {
    this.partitions = partitions;
    this.records = records;
  }

  public long usedBytes() {
    return partitionBytes + records.usedBytes();
  }

  /** What one unfinished record takes at most: when it is a span of its own. */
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

  /** Negative bytes are given back. */
  void addRecords(long bytes) {
    records.add(bytes);
  }

  long freeBytes() {
    return Math.max(0, records.limitBytes() - records.usedBytes());
  }
}
