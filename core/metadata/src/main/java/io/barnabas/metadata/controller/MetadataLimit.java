package io.barnabas.metadata.controller;

import io.barnabas.environment.ResourceBudget;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;

/**
 * Counts one kind of metadata, such as ACLs, during one request. Every node holds all of it, also
 * at its start, so more than fits would keep nodes down for good.
 */
final class MetadataLimit {
  /** Many times what an entry takes: clusters have much of one kind, and little of the others. */
  private static final int HEAP_BYTES_PER_ENTRY = 8 << 10;

  private final String kind;
  private final long max;
  private long count;

  MetadataLimit(String kind, long count, ResourceBudget budget) {
    this.kind = kind;
    this.count = count;
    this.max = budget.heapBytes() / HEAP_BYTES_PER_ENTRY;
  }

  boolean isReached() {
    return count >= max;
  }

  /**
   * Counts a new entry in.
   *
   * @throws RefusedException if there is no room for it
   */
  void add() {
    if (isReached()) {
      throw new RefusedException(
          ErrorCode.POLICY_VIOLATION,
          "The controller's heap allows %d %s. Delete some, or add memory.".formatted(max, kind));
    }
    count++;
  }
}
