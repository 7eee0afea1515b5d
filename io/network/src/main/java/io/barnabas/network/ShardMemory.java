package io.barnabas.network;

/**
 * A shard's access to the {@link RequestMemory}. It keeps some released memory as a local credit,
 * so that most requests do not write to the counter that all shards share. Confined to one shard.
 */
final class ShardMemory {
  private static final long MAX_STEP_BYTES = 512 << 10;

  /**
   * Each shard's credit is at most two steps, so all credits together are at most a sixteenth of
   * the limit.
   */
  private static final int STEPS_IN_LIMIT = 32;

  private final RequestMemory process;
  private final int stepBytes;

  /** Memory that the process counts as used, but that no request holds. */
  private volatile int creditBytes;

  ShardMemory(RequestMemory process, int shards) {
    this.process = process;
    stepBytes =
        shards == 1
            ? 0
            : (int) Math.min(MAX_STEP_BYTES, process.maxBytes() / STEPS_IN_LIMIT / shards);
  }

  RequestMemory process() {
    return process;
  }

  /** May be called from any thread. */
  int creditBytes() {
    return creditBytes;
  }

  /** Takes memory, even if that exceeds the limit. */
  void take(int bytes) {
    if (!takeCredit(bytes)) {
      process.take(bytes);
    }
  }

  /** Takes memory only if it is within the limit. */
  boolean tryTake(int bytes) {
    return takeCredit(bytes) || process.tryTake(bytes);
  }

  private boolean takeCredit(int bytes) {
    int leftBytes = creditBytes - bytes;
    if (leftBytes >= 0) {
      creditBytes = leftBytes;
    }
    return leftBytes >= 0;
  }

  /** Keeps released memory as credit, unless a connection is waiting for memory. */
  void giveBack(int bytes) {
    long freeBytes = (long) creditBytes + bytes;
    long keptBytes = process.hasWaiters() ? 0 : freeBytes > 2L * stepBytes ? stepBytes : freeBytes;
    creditBytes = (int) keptBytes;
    if (keptBytes < freeBytes) {
      process.giveBack(freeBytes - keptBytes);
    }
  }
}
