package io.barnabas.replication.remote;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.LogException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.RecordBatch;
import io.barnabas.replication.RemoteLog.Leader;
import io.barnabas.replication.remote.RemoteShard.LeavingReplica;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Reads and verifies the objects that are to take the place of a local copy: those of the leader's
 * local log, and of each replica that a reassignment removes. Use an instance only once, on the
 * partition's shard.
 */
final class SeedCheck {
  private final TieredLog log;
  private final RemoteShard remote;
  private final Leader leader;
  private final Catalog catalog;
  private final long leadersLocalStart;
  private final CompletableFuture<Void> verified = new CompletableFuture<>();
  private long verifiedEnd;

  SeedCheck(TieredLog log, Leader leader, Catalog catalog, long leadersLocalStart) {
    this.log = log;
    this.remote = log.remote();
    this.leader = leader;
    this.catalog = catalog;
    this.leadersLocalStart = leadersLocalStart;
  }

  /**
   * Completes with true if the objects are intact, and fails if the follower should copy the
   * leader's log instead. Completes with false if neither will do, because only a leaving replica
   * has a lost object's records.
   */
  CompletionStage<Boolean> run() {
    return remote
        .host()
        .oldestLeavingReplica(remote.shard(), log.local().identity())
        .thenApply(oldest -> oldest.filter(it -> it.localStartOffset() < leadersLocalStart))
        .thenCompose(
            older ->
                ObjectStoreException.ifLost(
                    verifyFrom(
                            older.map(LeavingReplica::localStartOffset).orElse(leadersLocalStart))
                        .thenApply(_ -> true),
                    loss ->
                        older.isPresent() && verifiedEnd < leadersLocalStart
                            ? holdMove(older.get(), loss)
                            : failedStage(loss)));
  }

  private CompletionStage<Void> verifyFrom(long offset) {
    verifiedEnd = Math.max(offset, catalog.startOffset());
    var scan = new CatalogScan(remote.shard(), log.objects(), catalog.startingAt(verifiedEnd));
    Stages.forward(
        remote.asDownload(() -> verified.isDone() ? Stages.done() : scan.batches(this::onBlock)),
        verified);
    requirePace();
    return verified;
  }

  /** The scan has checked the block's checksum. */
  private CompletionStage<?> onBlock(List<RecordBatch> batches) {
    if (verified.isDone() || !leader.isFollowed().getAsBoolean()) {
      throw new LogException.Unavailable("the replica no longer needs the bucket's records");
    }
    for (RecordBatch batch : batches) {
      remote.verifiedBytes().add(batch.sizeBytes());
      verifiedEnd = batch.nextOffset();
    }
    return Stages.done();
  }

  private void requirePace() {
    long before = remote.verifiedBytes().sum();
    Stages.runAfter(
        Stages.after(remote.shard(), NANOSECONDS.toMillis(SeedSource.PERIOD_NS)),
        () -> {
          if (remote.verifiedBytes().sum() - before < SeedSource.MIN_PERIOD_BYTES) {
            verified.completeExceptionally(
                new ObjectStoreException(
                    ObjectStoreException.Reason.UNAVAILABLE,
                    "the bucket is too slow to verify its objects"));
          } else if (!verified.isDone()) {
            requirePace();
          }
        });
  }

  private CompletionStage<Boolean> holdMove(LeavingReplica holder, Throwable loss) {
    String text =
        "%s, and the reassignment would delete the last copy of offset %d, on broker %d. Put the object back. Or cancel the reassignment, make that broker the leader, and repeat the reassignment"
            .formatted(RemoteTask.textOf(loss), verifiedEnd, holder.broker());
    log.task().ifPresent(it -> it.note(new RefusedException(ErrorCode.KAFKA_STORAGE_ERROR, text)));
    return completedStage(false);
  }
}
