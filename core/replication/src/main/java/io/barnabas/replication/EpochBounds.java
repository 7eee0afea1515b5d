package io.barnabas.replication;

import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LeaderEpochs.EpochEnd;
import java.util.OptionalInt;

/**
 * Finds the start and end offsets of epochs in a leader's log. The leader's own epoch starts at its
 * election, even before it has any record. Otherwise a follower could keep records from an
 * intermediate epoch.
 */
final class EpochBounds {
  private final Replica replica;
  private final int leaderEpoch;
  private final long electedAtOffset;

  EpochBounds(Replica replica, int leaderEpoch) {
    this.replica = replica;
    this.leaderEpoch = leaderEpoch;
    electedAtOffset = replica.log().logEndOffset();
  }

  /**
   * The start offset of the leader's epoch. It is capped at the log end offset, because writes in
   * flight at the election may have failed.
   */
  long start() {
    return Math.min(electedAtOffset, replica.log().logEndOffset());
  }

  EpochEnd endOf(int epoch) {
    if (epoch == leaderEpoch) {
      return new EpochEnd(
          epoch, Math.max(replica.log().writtenOffset(), replica.sentOffset(epoch)));
    }
    LeaderEpochs epochs = replica.whole().epochsSince(epoch);
    OptionalInt latest = epochs.latest();
    boolean isAfterAll = epoch < leaderEpoch && epoch > latest.orElse(LeaderEpoch.UNKNOWN);
    return isAfterAll
        ? new EpochEnd(latest.orElse(epoch), start())
        : epochs.endOffsetFor(epoch, start());
  }
}
