package io.barnabas.replication.repair;

import io.barnabas.replication.Assignment;

/**
 * What a replica is to do next, going by the evidence. docs/internals/replication.md has the table.
 */
enum Verdict {
  /** Lead or follow as the metadata say. */
  SERVE,
  /** Follow, but stay out of the ISR until the log is as long as it was. */
  CATCH_UP,
  /** Serve what is intact, and ask the peers from time to time for a better copy. */
  KEEP,
  /** Neither lead nor fetch. */
  WAIT,
  /** Stay the leader in name, and hand over to the longest log. */
  COMPARE,
  /** Go on with the log as it is. */
  ACCEPT,
  /** Fetch what is damaged from a peer that has it. */
  REPAIR;

  /** What the replica's own disk tells. */
  enum Finding {
    NONE,
    INCOMPLETE,
    DAMAGED,
    /** Damaged, and no peer was found to have a better copy. */
    KEPT,
    REPAIRED
  }

  /** What the metadata tell of the other replicas. */
  enum Peers {
    /** The partition has one replica. */
    NONE,
    /** This one is the leader, and no other is known to have all committed records. */
    BEHIND,
    /** The controller has yet to take this replica for lost, or to elect another. */
    UNDECIDED,
    /** This one counts as lost, and another leads. */
    LEADING;

    static Peers of(Assignment assignment, int self) {
      return of(assignment, self, false);
    }

    /**
     * @param staysEligible whether the replica steps back as suspended, and not as lost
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
