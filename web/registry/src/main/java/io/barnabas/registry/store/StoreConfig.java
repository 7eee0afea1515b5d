package io.barnabas.registry.store;

import io.barnabas.environment.StateMemory;

/**
 * The node settings that the registry uses.
 *
 * @param writesExisting whether the registry may write to a topic that holds another registry's
 *     records
 * @param replicationFactor the replication factor that the topic grows to as brokers join
 * @param heapBytes the heap of the process; {@code BrokerBudget} leaves room for the limits derived
 *     here
 */
public record StoreConfig(boolean writesExisting, int replicationFactor, long heapBytes) {
  private static final int WRITE_SHARE = 10;

  /** The memory account of a registry outside a broker: a fixed tenth of the heap. */
  public StateMemory.Account ownMemory() {
    return StateMemory.fixed(heapBytes / WRITE_SHARE);
  }

  /** The heap size at which a state of this size fills the share reserved for schemas. */
  static long heapToWrite(long stateBytes) {
    return stateBytes * WRITE_SHARE;
  }

  /**
   * Higher than the write limit, so that a node can load the schemas that a node with a larger heap
   * has accepted.
   */
  long loadLimitBytes() {
    return heapBytes / 4;
  }

  long parsedCacheBytes() {
    return heapBytes / 50;
  }

  /**
   * The character limit for a schema and its references. At 40 bytes per character, all concurrent
   * parses take 8% of the heap.
   */
  long parsedCharacters() {
    long heapOfOneParse = Math.max(Math.min(heapBytes, 512 << 20), heapBytes / 4);
    return Math.max(1 << 16, heapOfOneParse / 512);
  }

  int concurrentParses() {
    return Math.clamp(heapBytes >> 29, 1, 4);
  }
}
