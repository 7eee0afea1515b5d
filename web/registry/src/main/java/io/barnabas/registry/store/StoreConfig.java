package io.barnabas.registry.store;

import io.barnabas.environment.Internal;
import io.barnabas.environment.StateMemory;

/**
 * What the registry needs to know of its node.
 *
 * @param writesExisting whether a topic that holds another registry's records may be written
 * @param replicationFactor what the topic grows to as brokers join
 * @param heapBytes the heap of the process, of which {@code BrokerBudget} leaves these parts free
 */
public record StoreConfig(boolean writesExisting, int replicationFactor, long heapBytes) {
  private static final int WRITE_SHARE = 10;

  /** For a registry outside a broker: its schemas have a tenth of the heap to themselves. */
  @Internal
  public StateMemory.Account ownMemory() {
    return StateMemory.fixed(heapBytes / WRITE_SHARE);
  }

  /** The heap of which a state of this size takes the schemas' own share. */
  static long heapToWrite(long stateBytes) {
    return stateBytes * WRITE_SHARE;
  }

  /** More than is written, so that a node loads what one with a larger heap has accepted. */
  long loadLimitBytes() {
    return heapBytes / 4;
  }

  long parsedCacheBytes() {
    return heapBytes / 50;
  }

  /** Of a schema with its references: at 40 bytes each, all parses take 8% of the heap. */
  long parsedCharacters() {
    long heapOfOneParse = Math.max(Math.min(heapBytes, 512 << 20), heapBytes / 4);
    return Math.max(1 << 16, heapOfOneParse / 512);
  }

  int concurrentParses() {
    return Math.clamp(heapBytes >> 29, 1, 4);
  }
}
