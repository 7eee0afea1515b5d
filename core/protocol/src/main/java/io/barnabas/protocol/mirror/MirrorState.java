package io.barnabas.protocol.mirror;

/**
 * The state of a mirror topic. Only a promoted one takes writes.
 *
 * <pre>{@code
 * PAUSED <-> MIRRORING <-> DRAINING -> STOPPING -> SEALING -> PROMOTED
 *    \___________\______failover______/
 * }</pre>
 */
public enum MirrorState {
  MIRRORING,
  PAUSED,
  /** A cutover waits until nothing is missing. */
  DRAINING,
  /** Nothing more is fetched, so that each partition's end can be noted. */
  STOPPING,
  /** Leaders abort open transactions, and have replicas forget the source's producers. */
  SEALING,
  PROMOTED
}
