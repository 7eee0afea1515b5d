package io.barnabas.replication.repair;

import io.barnabas.replication.Assignment;

/** A replica's next action, given the evidence. See the table in docs/internals/replication.md. */
enum Verdict {
  /** Lead or follow as the metadata say. */
  SERVE,
  /** Follow, but stay out of the ISR until the log has regained its old length. */
  CATCH_UP,
  /** Serve what is intact, and ask the peers from time to time for a better copy. */
  KEEP,
  /** Neither lead nor fetch. */
  WAIT,
  /** Stay the nominal leader, and hand over to the replica with the longest log. */
  COMPARE,
  /** Continue with the log as it is. */
  ACCEPT,
  /** Fetch what is damaged from a peer that has it. */
  REPAIR;

  /** The condition of the replica's own log. */
  enum Finding {
    NONE,
    INCOMPLETE,
    DAMAGED,
    /** Damaged, and no peer was found to have a better copy. */
    KEPT,
    REPAIRED
  }

  /** The state of the other replicas, according to the metadata. */
  enum Peers {
    /** The partition has one replica. */
    NONE,
    /** This replica is the leader, and no peer is known to have all committed records. */
    BEHIND,
    /**
     * The controller has not yet marked this replica as lost, or not yet elected another leader.
     */
    UNDECIDED,
    /** This replica is marked as lost, and another replica leads. */
    LEADING;

    static Peers of(Assignment assignment, int self) {
      return of(assignment, self, false);
    }

    /**
     * @param staysEligible whether the replica reports itself as suspended rather than lost
     */
    static Peers of(Assignment assignment, int self, boolean staysEligible) {
      if (assignment.replicas().size() == 1) {
        return NONE;
      }
      if (assignment.leader() == self) {
        return assignment.hasCompleteReplicaBesides(self) ? UNDECIDED : BEHIND;
      }
      boolean hasHandedOver =
          (staysEligible
                  ? assignment.eligibility().isOffline(self)
                  : assignment.eligibility().lost().contains(self))
              && !assignment.isr().contains(self)
              && assignment.leader() != Assignment.NO_LEADER;
      return hasHandedOver ? LEADING : UNDECIDED;
    }
  }

  static Verdict of(Finding finding, Peers peers, boolean isOpen) {
    return switch (finding) {
      case NONE -> SERVE;
      case REPAIRED -> CATCH_UP;
      case KEPT -> KEEP;
      case INCOMPLETE ->
          switch (peers) {
            case NONE, LEADING -> isOpen ? ACCEPT : WAIT;
            case BEHIND -> isOpen ? COMPARE : WAIT;
            case UNDECIDED -> WAIT;
          };
      case DAMAGED ->
          switch (peers) {
            case NONE -> isOpen ? ACCEPT : WAIT;
            case BEHIND -> COMPARE;
            case UNDECIDED -> WAIT;
            case LEADING -> REPAIR;
          };
    };
  }

  boolean allowsRole() {
    return this == SERVE || this == CATCH_UP || this == KEEP;
  }
}
