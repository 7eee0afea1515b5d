package io.barnabas.replication.repair;

/** Where a replica is in its life; {@link ReplicaLifecycle} has the chart. */
sealed interface ReplicaState {
  sealed interface Faulty extends ReplicaState {
    Fault fault();
  }

  /** Requests wait for the log. */
  record Opening() implements ReplicaState {}

  record Online() implements ReplicaState {}

  /** Others serve, where there are any, until the disk works again. */
  record Suspended(Fault fault) implements Faulty {}

  /** It neither leads nor fetches until it is known whether a peer has a better log. */
  record AwaitingComparison(Fault fault) implements Faulty {}

  /** It is damaged, but no peer is known to have a better copy. It leads and follows as usual. */
  record LastCopy(Fault fault) implements Faulty {}

  /** It fetches what was damaged, and catches up. */
  record Repairing(Fault fault) implements Faulty {}

  /** Requests wait while the log changes its directory. */
  record Moving() implements ReplicaState {}

  record Closed(String why) implements ReplicaState {}
}
