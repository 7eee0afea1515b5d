package io.barnabas.replication;

import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LeaderEpochs.EpochEnd;
import java.util.OptionalInt;

/**
 * Where epochs begin and end in a leader's log. Its own begins with its election, even before its
 * first record is in the log: without that a follower could keep what it has of an epoch in
 * between.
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

  /** Of the leader's epoch. What was still being written at the election may have failed. */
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
