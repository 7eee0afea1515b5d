package io.barnabas.replication.repair;

import io.barnabas.log.PartitionLog;
import io.barnabas.log.integrity.TailCut;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.MirrorTerms;
import io.barnabas.replication.WholeLog;
import java.util.OptionalInt;

/** Tells whether a replica still has offsets that a mirror's failback or recovery has made void. */
final class VoidTail {
  /** A cut of a later leader epoch is younger than all of the log. */
  private int seenEpoch;

  private long openedEndOffset = -1;

  VoidTail(int leaderEpoch) {
    seenEpoch = leaderEpoch;
  }

  void onOpened(PartitionLog log) {
    openedEndOffset = log.logEndOffset();
  }

  /**
   * @param cut whose leader epoch the assignment has reached
   * @param trustsEpochs false where the log's leader epochs contradict its batches
   */
  boolean isIn(
      WholeLog whole, MirrorTerms cut, Assignment assignment, int self, boolean trustsEpochs) {
    PartitionLog log = whole.local();
    boolean isLonger = log.logEndOffset() > cut.cutOffset();
    if (seenEpoch < cut.cutEpoch() && (isLonger || log.unavailable().isPresent())) {
      return true;
    }
    seenEpoch = Math.max(seenEpoch, cut.cutEpoch());
    if (!isLonger || !trustsEpochs) {
      return false;
    }
    OptionalInt epoch = whole.epochs().latest();
    if (epoch.isPresent() || log.logStartOffset() < log.logEndOffset()) {
      return epoch.orElse(-1) < cut.cutEpoch();
    }
    // An empty log has no epoch that tells its age. It goes back only where nobody relies on it.
    boolean isUnbegun = !cut.hasBegun() && (cut.isFetching() || cut.state() == MirrorState.PAUSED);
    boolean isSpare =
        assignment.leader() != Assignment.NO_LEADER
            && !assignment.isr().contains(self)
            && !assignment.eligibility().eligible().contains(self);
    return log.logEndOffset() == openedEndOffset && (isUnbegun || isSpare);
  }

  static TailCut.Rest restOf(WholeLog whole, long offset) {
    if (offset > 0 && offset >= whole.local().logStartOffset()) {
      // The cleaner may have dropped values for the sake of void ones.
      return whole.local().cleanedOffset() > offset ? TailCut.Rest.LOST : TailCut.Rest.PREFIX;
    }
    // The producer state of an offloaded offset is not on this disk.
    return offset > whole.startOffset() ? TailCut.Rest.LOST : TailCut.Rest.EMPTY;
  }
}
