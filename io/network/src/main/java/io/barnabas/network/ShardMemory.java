package io.barnabas.network;

/**
 * One shard's way to the {@link RequestMemory}. It keeps a little of what requests give back, so
 * that most requests do not write to the counter that all shards share. One shard.
 */
final class ShardMemory {
  private static final long MAX_STEP_BYTES = 512 << 10;

  /** A shard keeps up to two steps, so all together keep a sixteenth of the limit from others. */
  private static final int STEPS_IN_LIMIT = 32;

  private final RequestMemory process;
  private final int stepBytes;

  /** Counted as used in the process, and held by no request. */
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

  /** Any thread. */
  int creditBytes() {
    return creditBytes;
  }

  /** Takes memory, beyond the limit too. */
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

  /** What requests give back becomes the credit, unless another connection waits for memory. */
  void giveBack(int bytes) {
    long freeBytes = (long) creditBytes + bytes;
    long keptBytes = process.hasWaiters() ? 0 : freeBytes > 2L * stepBytes ? stepBytes : freeBytes;
    creditBytes = (int) keptBytes;
    if (keptBytes < freeBytes) {
      process.giveBack(freeBytes - keptBytes);
    }
  }
}
