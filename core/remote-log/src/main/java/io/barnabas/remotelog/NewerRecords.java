package io.barnabas.remotelog;

import static io.barnabas.environment.Stages.recovery;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.remotelog.backup.CatalogSeal;
import io.barnabas.remotelog.backup.SavedBatches;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.replication.RemoteLogs;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Looks in the bucket for records that an elected replica has lost. Confined to one shard. */
record NewerRecords(RemoteShard remote, RemoteLogs.LeaderLog log) {

  /** Damaged objects count as no records, because the leader must be free to upload them again. */
  CompletionStage<Boolean> exist() {
    return ObjectStoreException.ifLost(
        remote.generation().thenCompose(this::exist), _ -> completedStage(false));
  }

  private CompletionStage<Boolean> exist(long generation) {
    return saved()
        .thenCompose(
            saved ->
                saved.isPresent() && saved.get().endOffset() <= log.endOffset()
                    ? completedStage(false)
                    : find(saved, generation).thenApply(Optional::isPresent));
  }

  /** Completes with the bucket's copy of the whole log, if that is the newer one. */
  CompletionStage<Optional<SavedBatches>> find() {
    // Check the owner first, because a folder that is not mounted looks like an empty bucket.
    return remote
        .generation()
        .thenCompose(it -> saved().thenCompose(saved -> find(saved, log.endOffset() == 0 ? 0 : it)))
        .exceptionallyCompose(recovery(this::keepOutdatedCopy));
  }

  /** A whole cluster on old disks serves what it has. It can't harm the bucket. */
  private CompletionStage<Optional<SavedBatches>> keepOutdatedCopy(Throwable failure) {
    boolean isOutdated =
        failure instanceof ObjectStoreException it
            && it.reason() == ObjectStoreException.Reason.OUTDATED;
    return isOutdated && log.endOffset() > 0
        ? completedStage(Optional.empty())
        : failedStage(failure);
  }

  /**
   * @param leastGeneration earlier catalogs are ignored, because a takeover has rolled them back
   */
  private CompletionStage<Optional<SavedBatches>> find(
      Optional<SavedLog> saved, long leastGeneration) {
    return remote
        .rounds()
        .run(
            () ->
                objects()
                    .latestUnlessLost()
                    .thenApply(
                        it -> it.author().generation() < leastGeneration ? Catalog.EMPTY : it)
                    .thenCompose(
                        latest -> choose(saved.filter(it -> !supersedes(latest, it)), latest)));
  }

  /** A later seal counts even if it is shorter, because it may be a restore to an earlier time. */
  private static boolean supersedes(Catalog latest, SavedLog saved) {
    return latest.number() > saved.merged().catalog().number()
        && (CatalogSeal.isSealed(latest) || latest.endOffset() > saved.endOffset());
  }

  private CompletionStage<Optional<SavedBatches>> choose(Optional<SavedLog> saved, Catalog latest) {
    if (saved.map(SavedLog::endOffset).orElse(latest.endOffset()) <= log.endOffset()) {
      return completedStage(Optional.empty());
    }
    return saved
        .map(it -> SavedBatches.of(remote.shard(), objects(), it))
        .orElseGet(() -> SavedBatches.of(remote.shard(), objects(), latest))
        .thenCompose(
            found ->
                lastEpochOf(found)
                    .thenApply(it -> isCurrent(it) ? Optional.of(found) : Optional.empty()));
  }

  /**
   * A longer copy that ends in an earlier epoch than the log was truncated by an unclean election.
   */
  private boolean isCurrent(int lastEpoch) {
    if (lastEpoch > log.leaderEpoch()) {
      throw new RefusedException(
          ErrorCode.FENCED_LEADER_EPOCH,
          "the bucket was written in the later leader epoch " + lastEpoch);
    }
    return lastEpoch < 0 || lastEpoch >= log.lastEpoch();
  }

  private static CompletionStage<Integer> lastEpochOf(SavedBatches found) {
    int[] epoch = {
      found.catalog().epochs().stream().mapToInt(LeaderEpochs.Entry::epoch).max().orElse(-1)
    };
    return found
        .tail(
            batches -> {
              batches.forEach(it -> epoch[0] = it.partitionLeaderEpoch());
              return Stages.done();
            })
        .thenApply(_ -> epoch[0]);
  }

  private CompletionStage<Optional<SavedLog>> saved() {
    return remote.host().saved(remote.shard(), log.identity());
  }

  private RemotePartition objects() {
    return RemotePartition.of(remote.store(), log.identity());
  }
}
