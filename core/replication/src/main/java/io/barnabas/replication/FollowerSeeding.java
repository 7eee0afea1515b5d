package io.barnabas.replication;

import io.barnabas.environment.Stages;
import io.barnabas.replication.RemoteLog.Leader;
import io.barnabas.replication.RemoteLog.Seed;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * Restarts a follower's {@link RemoteLog} after records that are in the bucket. Confined to one
 * shard.
 */
final class FollowerSeeding {
  private static final long RETRY_MS = 1_000;

  private final Replica replica;
  private final PartitionFollower follower;
  private boolean isUnderWay;
  private boolean hasTriedSkip;

  FollowerSeeding(Replica replica, PartitionFollower follower) {
    this.replica = replica;
    this.follower = follower;
  }

  /** The follower fetches nothing meanwhile. */
  boolean isUnderWay() {
    return isUnderWay;
  }

  /** Only a follower without any record skips, so that no copy of a record is discarded. */
  boolean maySkip() {
    return !hasTriedSkip
        && replica.whole() instanceof RemoteLog log
        && log.local().logStartOffset() == log.local().logEndOffset()
        && !follower.isInSync()
        && log.skipsUploaded();
  }

  /** Starts at the end of the bucket's records. If that fails, the follower copies them. */
  void skipUploaded() {
    hasTriedSkip = true;
    seed(RemoteLog::findLastSeed, 0);
  }

  /** Starts within the leader's local log. */
  void skipOffloaded(long leadersLocalStart) {
    seed((log, leader) -> log.findSeed(leader, leadersLocalStart), RETRY_MS);
  }

  private void seed(
      BiFunction<RemoteLog, Leader, CompletionStage<Optional<Seed>>> search, long retryMs) {
    isUnderWay = true;
    var leader = new Leader(follower.leader(), follower.leaderEpoch(), () -> !follower.hasEnded());
    Stages.whenDone(
        Stages.attempt(() -> search.apply((RemoteLog) replica.whole(), leader))
            .thenCompose(it -> beginAt(it, retryMs)),
        (_, _) -> {
          isUnderWay = false;
          follower.onChange();
        });
  }

  private CompletionStage<Void> beginAt(Optional<Seed> seed, long retryMs) {
    if (seed.isEmpty()
        || follower.hasEnded()
        || replica.isHeldBack()
        || replica.log().unavailable().isPresent()) {
      follower.pause(retryMs);
      return Stages.done();
    }
    return replica.beginAt(seed.get());
  }
}
