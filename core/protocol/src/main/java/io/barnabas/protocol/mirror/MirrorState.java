package io.barnabas.protocol.mirror;

/**
 * The state of a mirror topic. Only a promoted topic accepts writes.
 *
 * <pre>{@code
 * PAUSED <-> MIRRORING <-> DRAINING -> STOPPING -> SEALING -> PROMOTED
 *    \___________\______failover______/
 * }</pre>
 */
public enum MirrorState {
  MIRRORING,
  PAUSED,
  /** A cutover is waiting for the mirror to catch up. */
  DRAINING,
  /** Fetching has stopped, so that each partition's end offset can be recorded. */
  STOPPING,
  /** Leaders abort open transactions, and replicas drop the state of the source's producers. */
  SEALING,
  PROMOTED
}
