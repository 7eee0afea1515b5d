package io.barnabas.remotelog;

import static io.barnabas.environment.Stages.recovery;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.log.LogException;
import io.barnabas.record.RecordBatch;
import io.barnabas.remotelog.RemoteShard.LeavingReplica;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.CatalogScan;
import io.barnabas.replication.RemoteLog.Leader;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Reads and verifies the objects that are to take the place of a local copy. Confined to the
 * partition's shard.
 */
record SeedCheck(TieredLog log, Leader leader) {
  private static final long MIN_REST_MS = 5_000;
  private static final long MAX_REST_MS = 600_000;

  /** Limits the bytes that are read again and again before a lost object. */
  private static final int REST_FACTOR = 10;

  private RemoteShard remote() {
    return log.remote();
  }

  /**
   * Waits until the bucket is proved to have the records that only a leaving replica has on its
   * disk. Copying the leader's log would not save those, as when the leader itself began with a
   * seed.
   */
  CompletionStage<Void> awaitLeavingReplicas() {
    return Stages.repeat(
            remote().shard(),
            () ->
                remote()
                    .host()
                    .oldestLeavingReplica(remote().shard(), log.local().identity())
                    .thenCompose(
                        older ->
                            older.isEmpty() || !leader.isFollowed().getAsBoolean()
                                ? completedStage(false)
                                : mustWaitFor(older.get())))
        .thenRun(() -> log.task().ifPresent(it -> it.noteHeldMove(null)));
  }

  private CompletionStage<Boolean> mustWaitFor(LeavingReplica older) {
    long beganNs = remote().nowNs();
    return log.objects()
        .latest()
        .thenApply(log.objects()::required)
        .thenCompose(
            it ->
                verify(
                    it,
                    older.localStartOffset(),
                    older.leadersLocalStart(),
                    new CompletableFuture<>()))
        .thenApply(_ -> false)
        .exceptionallyCompose(
            recovery(
                failure -> {
                  if (!leader.isFollowed().getAsBoolean()) {
                    return completedStage(false);
                  }
                  log.task()
                      .ifPresent(
                          it ->
                              it.noteHeldMove(
                                  "%s, and broker %d would delete the last copy of offsets %d to %d. Repair the bucket. Or cancel the reassignment, make that broker the leader, and repeat the reassignment"
                                      .formatted(
                                          RemoteTask.textOf(failure),
                                          older.broker(),
                                          older.localStartOffset(),
                                          older.leadersLocalStart() - 1)));
                  long restMs = REST_FACTOR * NANOSECONDS.toMillis(remote().nowNs() - beganNs);
                  return Stages.after(
                          remote().shard(), Math.clamp(restMs, MIN_REST_MS, MAX_REST_MS))
                      .thenApply(_ -> true);
                }));
  }

  /**
   * Verifies the catalog from an offset on. Also fails if copying the leader's log would be faster.
   */
  CompletionStage<Void> verifyAtPace(Catalog catalog, long offset) {
    CompletableFuture<Void> verified = new CompletableFuture<>();
    requirePace(verified);
    return verify(catalog, offset, catalog.endOffset(), verified);
  }

  /** The scan checks each block's checksum. It ends as soon as {@code verified} is complete. */
  private CompletionStage<Void> verify(
      Catalog catalog, long from, long to, CompletableFuture<Void> verified) {
    var scan =
        new CatalogScan(
            remote().shard(),
            log.objects(),
            catalog.startingAt(Math.max(from, catalog.startOffset())));
    Function<List<RecordBatch>, CompletionStage<?>> onBlock =
        batches -> {
          batches.forEach(it -> remote().verifiedBytes().add(it.sizeBytes()));
          if (!batches.isEmpty() && batches.getLast().nextOffset() >= to) {
            verified.complete(null);
          }
          if (verified.isDone() || !leader.isFollowed().getAsBoolean()) {
            throw new LogException.Unavailable("the replica needs no more of the bucket's records");
          }
          return Stages.done();
        };
    Stages.forward(
        remote().asDownload(() -> verified.isDone() ? Stages.done() : scan.batches(onBlock)),
        verified);
    return verified;
  }

  private void requirePace(CompletableFuture<Void> verified) {
    long before = remote().verifiedBytes().sum();
    Stages.runAfter(
        Stages.after(remote().shard(), SeedSource.PERIOD_NS / 1_000_000),
        () -> {
          if (remote().verifiedBytes().sum() - before < SeedSource.MIN_PERIOD_BYTES) {
            verified.completeExceptionally(
                new ObjectStoreException(
                    ObjectStoreException.Reason.UNAVAILABLE,
                    "the bucket is too slow to verify its objects"));
          } else if (!verified.isDone()) {
            requirePace(verified);
          }
        });
  }
}
