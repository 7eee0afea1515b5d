package io.barnabas.client.produce;

/**
 * The partition that a topic's records without a key go to at the moment, and how much went there
 * (KIP-794). Whoever uses it holds its queue's monitor.
 */
final class StickyPartition {
  private final PartitionQueue queue;
  private int producedBytes;
  private boolean isLeft;

  StickyPartition(PartitionQueue queue) {
    this.queue = queue;
  }

  PartitionQueue queue() {
    return queue;
  }

  /** Another one has taken its place. */
  void leave() {
    isLeft = true;
  }

  boolean isLeft() {
    return isLeft;
  }

  /**
   * Counts what went there, and says whether it is enough: a batch's size, but rather no batch that
   * is only begun.
   */
  boolean isDoneAfter(int bytes, int batchBytes, boolean areBatchesFull) {
    producedBytes += bytes;
    return (producedBytes >= batchBytes && areBatchesFull) || producedBytes >= 2 * batchBytes;
  }
}
