package io.barnabas.remotelog;

import static io.barnabas.environment.Stages.recovery;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.backup.ReplicaSeedRequest;
import io.barnabas.protocol.backup.ReplicaSeedResponse;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.CatalogScan;
import io.barnabas.remotelog.catalog.RemoteSeed;
import io.barnabas.replication.RemoteLog.Leader;
import io.barnabas.replication.RemoteLog.Seed;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds where a follower may start its local log. Confined to the partition's shard. */
record SeedSearch(TieredLog log, Leader leader) {
  private static final Logger LOG = LoggerFactory.getLogger(SeedSearch.class);
  private static final long BUCKET_TIMEOUT_MS = 15_000;
  private static final long MIN_POLL_MS = 20;
  private static final long MAX_POLL_MS = 1_000;

  /**
   * Implements {@link TieredLog#findSeed}. A leader's log may still be tiered after the topic's
   * tiering was switched off.
   */
  CompletionStage<Optional<Seed>> first(long offset) {
    return fromBucketOrLeader(
            fromBucket(
                () ->
                    log.objects()
                        .latest()
                        .thenApply(log.objects()::required)
                        .thenCompose(it -> RemoteSeed.find(log.objects(), it, offset))))
        // A later seed would skip records that the leader has, and that nobody has read from the
        // bucket.
        .thenCompose(
            seed ->
                seed.filter(it -> it.offset() > offset).isEmpty()
                    ? completedStage(seed)
                    : fromLeader(true).exceptionally(recovery(_ -> seed)))
        .exceptionally(recovery(_ -> Optional.empty()));
  }

  /** The leader refuses while the bucket works for it, so a slow bucket must be awaited. */
  private CompletionStage<Optional<Seed>> fromBucketOrLeader(
      CompletableFuture<Optional<Seed>> search) {
    return inTime(search)
        .exceptionallyCompose(recovery(_ -> fromLeader(false)))
        .exceptionallyCompose(
            recovery(
                _ ->
                    search.isDone() || !leader.isFollowed().getAsBoolean()
                        ? search
                        : fromBucketOrLeader(search)));
  }

  private CompletionStage<Optional<Seed>> fromLeader(boolean readsBucket) {
    return ask(request().readsBucket(readsBucket))
        .thenApply(
            it ->
                Optional.of(new RemoteSeed(catalogOf(it), it.localStartOffset(), it.producers())));
  }

  /** Implements {@link TieredLog#findLastSeed}. */
  CompletionStage<Optional<Seed>> last() {
    return new SeedCheck(log, leader)
        .awaitLeavingReplicas()
        .thenCompose(_ -> ask(request().uploadsTail(true)))
        .thenCompose(this::verified)
        .exceptionally(recovery(this::copyInstead));
  }

  /** The listing comes first, because it finds most faults at once. */
  private CompletionStage<Optional<Seed>> verified(ReplicaSeedResponse response) {
    Catalog catalog = catalogOf(response);
    if (catalog.endOffset() < response.localStartOffset()
        || catalog.endOffset() <= log.local().logEndOffset()) {
      return completedStage(Optional.empty());
    }
    var scan = new CatalogScan(log.remote().shard(), log.objects(), catalog);
    CompletableFuture<Optional<Seed>> search =
        fromBucket(
            () ->
                scan.requireListed(response.localStartOffset())
                    .thenCompose(
                        _ -> RemoteSeed.find(log.objects(), catalog, catalog.endOffset())));
    Stages.onFailure(inTime(search), search::completeExceptionally);
    return search.thenCompose(
        seed ->
            seed.isEmpty()
                ? completedStage(seed)
                : new SeedCheck(log, leader)
                    .verifyAtPace(catalog, response.localStartOffset())
                    .thenApply(_ -> seed));
  }

  private Optional<Seed> copyInstead(Throwable cause) {
    if (leader.isFollowed().getAsBoolean()) {
      LOG.warn(
          "Partition {} can't start at the end of remote storage, and tries to copy the local log of broker {}: {}",
          log.local().topicPartition(),
          leader.brokerId(),
          RemoteTask.textOf(cause));
    }
    return Optional.empty();
  }

  private static Catalog catalogOf(ReplicaSeedResponse response) {
    return Catalog.decode("the leader's catalog", response.catalog());
  }

  /** A search that is completed while it waits for its permit does not run. */
  private CompletableFuture<Optional<Seed>> fromBucket(
      Supplier<CompletionStage<Optional<RemoteSeed>>> search) {
    log.count(RemoteShard.Event.BUILD_AUX_STATE_REQUESTS, 1);
    CompletableFuture<Optional<Seed>> found = new CompletableFuture<>();
    Stages.watch(
        log.remote()
            .seedSearches()
            .run(
                () -> {
                  if (found.isDone()) {
                    return Stages.done();
                  }
                  CompletionStage<Optional<Seed>> read =
                      Stages.attempt(search).thenApply(it -> it.map(Seed.class::cast));
                  Stages.forward(read, found);
                  return Stages.settled(read);
                }));
    Stages.onFailure(found, this::note);
    return found;
  }

  private <T> CompletionStage<T> inTime(CompletionStage<T> search) {
    return Stages.failAfter(
        log.remote().shard(),
        BUCKET_TIMEOUT_MS,
        search,
        () ->
            new ObjectStoreException(
                ObjectStoreException.Reason.UNAVAILABLE, "the bucket does not respond"));
  }

  private void note(Throwable failure) {
    log.count(RemoteShard.Event.BUILD_AUX_STATE_ERRORS, 1);
    log.task().ifPresent(it -> it.note(failure));
  }

  private ReplicaSeedRequest request() {
    return new ReplicaSeedRequest()
        .topicId(log.local().identity().topicId())
        .partition(log.local().topicPartition().partition())
        .leaderEpoch(leader.epoch());
  }

  /** Polls the leader while its response is pending. Fails if the leader refuses. */
  private CompletionStage<ReplicaSeedResponse> ask(ReplicaSeedRequest request) {
    CompletableFuture<ReplicaSeedResponse> result = new CompletableFuture<>();
    long beganNs = log.remote().nowNs();
    Shard shard = log.remote().shard();
    return Stages.repeat(
            shard,
            () ->
                log.remote()
                    .host()
                    .askForSeed(shard, leader.brokerId(), request)
                    .thenCompose(
                        response -> {
                          if (!response.refusal().isEmpty()
                              || !leader.isFollowed().getAsBoolean()) {
                            throw new RefusedException(
                                ErrorCode.OFFSET_NOT_AVAILABLE, response.refusal());
                          }
                          if (!response.isPending()) {
                            result.complete(response);
                            return completedStage(false);
                          }
                          long waitedMs = (log.remote().nowNs() - beganNs) / 1_000_000;
                          return Stages.after(
                                  shard, Math.clamp(waitedMs / 8, MIN_POLL_MS, MAX_POLL_MS))
                              .thenApply(_ -> true);
                        }))
        .thenCompose(_ -> result);
  }
}
