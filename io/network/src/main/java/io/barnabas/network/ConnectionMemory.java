package io.barnabas.network;

/** The memory that one connection's requests hold, counted here and for the process. One shard. */
final class ConnectionMemory {
  private final ShardMemory shard;
  private long heldBytes;
  private boolean overdrawing;

  ConnectionMemory(ShardMemory shard) {
    this.shard = shard;
  }

  long heldBytes() {
    return heldBytes;
  }

  RequestMemory process() {
    return shard.process();
  }

  ShardMemory shard() {
    return shard;
  }

  void take(int bytes) {
    heldBytes += bytes;
    shard.take(bytes);
  }

  void giveBack(int bytes) {
    heldBytes -= bytes;
    shard.giveBack(bytes);
  }

  /** Whether this is the one connection that may exceed the limit of the process. */
  boolean isOverdrawing() {
    return overdrawing;
  }

  void setOverdrawing(boolean overdrawing) {
    this.overdrawing = overdrawing;
  }
}
