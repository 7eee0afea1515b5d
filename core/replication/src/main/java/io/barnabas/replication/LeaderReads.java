package io.barnabas.replication;

import static io.barnabas.replication.PartitionLeader.refused;

import io.barnabas.log.LeaderEpochs.EpochEnd;
import io.barnabas.log.partition.LogArrivals;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.protocol.ErrorCode;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Serves a leader's reads, and tracks follower progress from fetches. Confined to one shard. */
final class LeaderReads {
  private static final long ELIGIBLE_PATIENCE_NS = 30_000_000_000L;

  private final Replica replica;
  private final PartitionLeader leader;
  private final LeaderEpoch leaderEpoch;
  private final EpochBounds bounds;
  private final InSyncReplicas inSync;
  private final FollowerFeed feed;

  /** When each eligible follower first fetched from the lost start of this log. */
  private Map<Integer, Long> askedForStartNs = Map.of();

  LeaderReads(
      Replica replica,
      PartitionLeader leader,
      LeaderEpoch leaderEpoch,
      EpochBounds bounds,
      InSyncReplicas inSync,
      FollowerFeed feed) {
    this.replica = replica;
    this.leader = leader;
    this.leaderEpoch = leaderEpoch;
    this.bounds = bounds;
    this.inSync = inSync;
    this.feed = feed;
  }

  CompletionStage<ReplicaRead> read(FetchPartition wanted, Reading reading, Reader reader) {
    if (!leaderEpoch.admits(wanted.currentLeaderEpoch())) {
      return leaderEpoch.refuse(wanted.currentLeaderEpoch());
    }
    if (reader.isFollower() && !inSync.hasReplica(reader.brokerId())) {
      return CompletableFuture.failedStage(InSyncReplicas.unknown(wanted, reader));
    }
    if (!replica.mayHaveLostStart()) {
      return serve(wanted, reading, reader);
    }
    // Hide the log start offset from followers. They may still have the records lost here, and
    // would delete them.
    if (reader.isFollower() && isLost(wanted.fetchOffset()) && mayTakeOver(reader.brokerId())) {
      return startIsMissing();
    }
    return unlessAwaited(wanted.fetchOffset(), () -> serve(wanted, reading, reader))
        .thenApply(read -> reader.isFollower() ? read.withoutLogStart() : read);
  }

  /**
   * Whether the repair may still use an eligible follower's log. The wait starts at that follower's
   * first fetch, however late it returns.
   */
  private boolean mayTakeOver(int follower) {
    if (!replica.terms().assignment().eligibility().eligible().contains(follower)) {
      return false;
    }
    long nowNs = replica.world().shard().clock().monotonicNs();
    askedForStartNs = new HashMap<>(askedForStartNs);
    return nowNs - askedForStartNs.computeIfAbsent(follower, _ -> nowNs) < ELIGIBLE_PATIENCE_NS;
  }

  <T> CompletionStage<T> unlessAwaited(long offset, Supplier<CompletionStage<T>> read) {
    return replica.awaitsLostStart() && isLost(offset) ? startIsMissing() : read.get();
  }

  private boolean isLost(long offset) {
    return offset >= replica.whole().tieredEndOffset() && offset < replica.log().logStartOffset();
  }

  private static <T> CompletionStage<T> startIsMissing() {
    return refused(
        ErrorCode.KAFKA_STORAGE_ERROR, "the first segment of the leader's log is missing");
  }

  private CompletionStage<ReplicaRead> serve(
      FetchPartition wanted, Reading reading, Reader reader) {
    if (leader.handOver().isDone() && wanted.fetchOffset() >= replica.log().highWatermark()) {
      return CompletableFuture.failedStage(leader.redirect());
    }
    OptionalInt nearer = nearerReplica(wanted, reader);
    if (nearer.isPresent()) {
      return CompletableFuture.completedStage(
          LogReads.elsewhere(replica.whole(), nearer.getAsInt()));
    }
    if (wanted.lastFetchedEpoch() >= 0 && wanted.fetchOffset() >= replica.whole().startOffset()) {
      if (!replica.whole().knowsEndOf(wanted.lastFetchedEpoch())) {
        return epochsUnknown();
      }
      EpochEnd end = bounds.endOf(wanted.lastFetchedEpoch());
      if (end.epoch() < 0 && !reader.isFollower()) {
        return refused(ErrorCode.OFFSET_OUT_OF_RANGE, "the last fetched epoch is not known here");
      }
      if (end.epoch() < wanted.lastFetchedEpoch() || end.endOffset() < wanted.fetchOffset()) {
        return CompletableFuture.completedStage(LogReads.diverging(replica.whole(), end));
      }
    }
    if (!reader.isFollower()) {
      return LogReads.read(replica.whole(), wanted, reading, replica.log().highWatermark());
    }
    noteFetch(wanted, reader);
    if (inSync.isInSync(reader.brokerId())) {
      return feed.readAhead(wanted, reading);
    }
    return (replica.terms().limitsSending()
            ? feed.readLimited(wanted, reading, reader)
            : feed.readWritten(wanted, reading))
        .thenApply(it -> it.with(new LogArrivals(replica.log()).marks()));
  }

  private OptionalInt nearerReplica(FetchPartition wanted, Reader reader) {
    String rack = reader.rack();
    return replica.world().sendsToNearest()
            && rack != null
            && !replica.whole().isRemote(wanted.fetchOffset())
        ? inSync.nearest(rack, wanted.fetchOffset())
        : OptionalInt.empty();
  }

  private void noteFetch(FetchPartition wanted, Reader reader) {
    PartitionLog log = replica.log();
    long offset = wanted.fetchOffset();
    long endOffset = log.unavailable().isEmpty() ? log.logEndOffset() : log.writtenOffset();
    if (offset >= log.logStartOffset() && offset <= endOffset) {
      if (offset > log.writtenOffset()) {
        replica.noteSent(offset); // the follower may have fetched them in an earlier epoch
      }
      long needed = Math.max(log.highWatermark(), bounds.start());
      inSync.onFetch(reader, wanted, log.writtenOffset(), needed);
      leader.advance();
    }
  }

  CompletionStage<EpochEnd> endOfEpoch(int epoch) {
    return replica.whole().knowsEndOf(epoch)
        ? CompletableFuture.completedStage(bounds.endOf(epoch))
        : epochsUnknown();
  }

  private static <T> CompletionStage<T> epochsUnknown() {
    return refused(ErrorCode.KAFKA_STORAGE_ERROR, "remote storage has not been read yet");
  }
}
