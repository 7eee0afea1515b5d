package io.barnabas.console.cluster;

import java.util.List;

/**
 * A partition.
 *
 * @param leader -1 if there is none
 * @param start offset of the first record, -1 if not known
 * @param end offset of the next record, -1 if not known
 * @param bytes size of the leader's log, -1 if not known
 */
public record PartitionState(
    int partition,
    int leader,
    List<Integer> replicas,
    List<Integer> inSync,
    long start,
    long end,
    long bytes) {

  /** How many offsets it has; there are fewer records where a topic is compacted. */
  public long messages() {
    return Math.max(0, end - start);
  }

  public boolean isUnderReplicated() {
    return inSync.size() < replicas.size();
  }
}
