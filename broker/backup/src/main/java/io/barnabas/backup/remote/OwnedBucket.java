package io.barnabas.backup.remote;

import static io.barnabas.environment.Stages.outcome;
import static io.barnabas.environment.Stages.recovery;

import io.barnabas.backup.Backup;
import io.barnabas.backup.CurrentImage;
import io.barnabas.backup.OwnerSequence;
import io.barnabas.backup.RestorePoint;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.ControllerLink;
import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.StateKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.Bucket;
import io.barnabas.remotelog.BucketOwner;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.remotelog.catalog.ShardStore;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the bucket's owner against the cluster's metadata. The first use claims an empty bucket in
 * three steps, which any broker can repeat: store an owner id in the metadata, write the id to the
 * bucket, and store the generation in the metadata. The cluster then never claims another bucket.
 * {@link OwnerSequence} fences stale copies of the cluster. The state is confined to the home
 * shard.
 */
final class OwnedBucket implements Bucket {
  private static final Logger LOG = LoggerFactory.getLogger(OwnedBucket.class);
  private static final long MS = 1_000_000;
  private static final long RETRY_MS = 400;

  private final Shard home;
  private final ShardStore store;
  private final ControllerLink controller;
  private final Tasks tasks;
  private final boolean hasBackup;
  private final long recheckMs;
  private final CurrentImage current;
  private final OwnerSequence sequence;
  private CompletableFuture<?> inspection = CompletableFuture.completedFuture(null);
  private CompletableFuture<Long> check = CompletableFuture.completedFuture(0L);
  private long validUntilNs = Long.MIN_VALUE;
  private boolean isProbed;
  private volatile boolean keepsHistory = true;

  private volatile @Nullable String trouble;

  OwnedBucket(Shard home, ObjectStore store, ControllerLink controller, BrokerConfig config) {
    this.home = home;
    this.store = new ShardStore(store, home);
    this.controller = controller;
    tasks = new Tasks(home);
    hasBackup = config.backup().isEnabled();
    long intervalMs = config.backup().checkIntervalMs(config.remoteLog().taskIntervalMs());
    recheckMs = hasBackup ? OwnerSequence.intervalMs(intervalMs) : intervalMs;
    current = new CurrentImage(home, controller, this, config.nodeId());
    sequence = new OwnerSequence(current, recheckMs, it -> remember(ClusterState.SEQUENCE, it));
  }

  @Override
  public ObjectStore store() {
    return store.store();
  }

  /** Returns why the last check failed. May be called from any thread. */
  Optional<String> trouble() {
    return Optional.ofNullable(trouble);
  }

  void start() {
    sequence.start();
    inspect();
    tasks.every("bucket check", recheckMs, this::tick);
  }

  @Override
  public boolean keepsHistory() {
    return keepsHistory;
  }

  private boolean isBackedUp() {
    return hasBackup || !Backup.members(controller.image()).isEmpty();
  }

  /**
   * Looks for restore points, whose objects must be kept even if backup has been disabled or is not
   * configured on this broker.
   */
  private CompletionStage<Void> lookForPoints() {
    keepsHistory |= isBackedUp();
    return !keepsHistory || isBackedUp()
        ? Stages.done()
        : store
            .list(RestorePoint.FOLDER + "0", "", 1)
            .thenAccept(it -> keepsHistory = !it.isEmpty() || isBackedUp());
  }

  /**
   * With backup, even an idle cluster renews its sequence number, so that a restore can see that
   * the cluster is running.
   */
  private void tick() {
    if (trouble != null || isRenewalDue(!hasBackup)) {
      inspect();
    }
  }

  /**
   * Renews the sequence number if due, because new records make disk copies stale even before they
   * are uploaded. May be called from any thread.
   */
  void onAppends() {
    home.execute(
        () -> {
          if (isRenewalDue(false)) {
            inspect();
          }
        });
  }

  private boolean isRenewalDue(boolean isIdle) {
    return sequence.isDue(isIdle) && remembered().generation() > 0;
  }

  /** Checks the bucket without claiming an empty one. */
  private void inspect() {
    if (inspection.isDone()) {
      inspection = ownGeneration().toCompletableFuture();
      Stages.whenDone(inspection, (_, failure) -> note(failure));
    }
  }

  void close() {
    tasks.close();
    sequence.close();
    store().close();
  }

  @Override
  public CompletionStage<Long> generation() {
    return Stages.askLater(home, home, this::currentCheck);
  }

  private CompletionStage<Long> currentCheck() {
    long nowNs = home.clock().monotonicNs();
    if (check.isDone() && nowNs >= validUntilNs) {
      check =
          ownGeneration()
              .thenCompose(found -> found > 0 ? CompletableFuture.completedStage(found) : claim())
              .thenCompose(
                  found ->
                      remembered().generation() > 0
                          ? CompletableFuture.completedStage(found)
                          : remember(ClusterState.GENERATION, found).thenApply(_ -> found))
              .whenComplete(
                  (_, failure) -> {
                    validUntilNs =
                        nowNs + MS * (failure == null ? BucketOwner.TRUSTED_MS : RETRY_MS);
                    note(failure);
                  })
              .toCompletableFuture();
    }
    return check;
  }

  CurrentImage currentImage() {
    return current;
  }

  private BucketClaim remembered() {
    return BucketClaim.of(controller.image());
  }

  /** Completes with this cluster's generation, or 0 if the bucket is unclaimed. */
  private CompletionStage<Long> ownGeneration() {
    long claimed = remembered().generation();
    return lookForPoints()
        .thenCompose(_ -> BucketOwner.latest(store))
        .thenCompose(owner -> owner.isPresent() ? requireOwn(owner.get()) : requireFree(claimed))
        .thenCompose(
            found ->
                isProbed
                    ? CompletableFuture.completedStage(found)
                    : BucketOwner.probe(store)
                        .thenRun(() -> isProbed = true)
                        .thenApply(_ -> found));
  }

  private CompletionStage<Long> requireLatest(long generation) {
    return sequence.check(generation).thenApply(_ -> generation);
  }

  /**
   * Takes over the bucket after the operator has raised the generation, which fences all other
   * copies of this cluster.
   */
  private CompletionStage<Long> takeOver(BucketOwner last, long generation) {
    if (generation > last.generation() + 1) {
      throw refusal(
          "%s is %d, but the bucket has generation %d: correct that setting or remote.storage.url"
              .formatted(BucketClaim.GENERATION, generation, last.generation()));
    }
    LOG.warn("Taking the bucket over in generation {}", generation);
    return claim(
        new BucketOwner(generation, remembered().ownerId(), controller.image().clusterId()));
  }

  private CompletionStage<Long> requireOwn(BucketOwner owner) {
    BucketClaim own = remembered();
    if (owner.id().equals(own.ownerId())) {
      return own.generation() > owner.generation()
          ? takeOver(owner, own.generation())
          : requireLatest(owner.generation());
    }
    return owner
        .succeeds(store, own.ownerId())
        .thenCompose(
            wasOwn -> {
              if (wasOwn && own.generation() > owner.generation()) {
                return takeOver(owner, own.generation());
              }
              throw new ObjectStoreException(
                  wasOwn
                      ? ObjectStoreException.Reason.OUTDATED
                      : ObjectStoreException.Reason.MISCONFIGURED,
                  wasOwn
                      ? "a restore has given the bucket to cluster %s, so this cluster no longer writes there. To take it back, set %s=%d for all brokers"
                          .formatted(
                              owner.clusterId(), BucketClaim.GENERATION, owner.generation() + 1)
                      : "the bucket belongs to another cluster, with the id %s: correct remote.storage.url, or restore from it"
                          .formatted(owner.clusterId()));
            });
  }

  private CompletionStage<Long> requireFree(long claimed) {
    if (claimed > 0) {
      throw refusal(
          "this is not the bucket that the cluster has claimed, as %s is missing: check remote.storage.url, and that a folder is mounted"
              .formatted(BucketOwner.keyOf(claimed)));
    }
    // Another broker may have claimed the bucket and uploaded objects since the owner was read.
    return store
        .list(RemotePartition.TOPICS, "", 1)
        .thenCompose(
            listed ->
                listed.isEmpty()
                    ? CompletableFuture.completedStage(0L)
                    : BucketOwner.latest(store)
                        .thenCompose(
                            owner ->
                                requireOwn(
                                    owner.orElseThrow(
                                        () ->
                                            refusal(
                                                "the bucket has objects below topics/ but no owner: give remote.storage.url an empty prefix")))));
  }

  private CompletionStage<Long> claim() {
    return ownerId()
        .thenCompose(id -> claim(new BucketOwner(1, id, controller.image().clusterId())));
  }

  private CompletionStage<Long> claim(BucketOwner owner) {
    return owner
        .claim(store)
        .thenCompose(
            isOwn -> {
              if (!isOwn) {
                throw refusal("another cluster has just claimed the bucket");
              }
              return requireLatest(owner.generation());
            });
  }

  /**
   * Proposes an owner id if there is none. The controller accepts the first proposal from any
   * broker.
   */
  private CompletionStage<String> ownerId() {
    String known = remembered().ownerId();
    if (!known.isEmpty()) {
      return CompletableFuture.completedStage(known);
    }
    String proposed = Uuid.random(home.randomness()::nextUuid).toString();
    return remember(ClusterState.OWNER_ID, proposed)
        .thenApply(_ -> proposed)
        .exceptionallyCompose(
            recovery(
                failure ->
                    Stages.after(home, RETRY_MS)
                        .thenApply(_ -> remembered().ownerId())
                        .thenCompose(
                            id ->
                                id.isEmpty()
                                    ? CompletableFuture.failedStage(failure)
                                    : CompletableFuture.completedStage(id))));
  }

  private <T> CompletionStage<Void> remember(StateKey<T> key, T value) {
    return new ControllerClient(home, controller)
        .submit(home, new Command.IncrementalAlterConfigs(key.request(value)))
        .thenApply(answer -> answer.responses().getFirst())
        .thenAccept(
            outcome -> {
              if (outcome.errorCode() != ErrorCode.NONE.code()) {
                throw refusal(
                    "the controller failed to store %s: %s, %s"
                        .formatted(
                            key.name(),
                            ErrorCode.forCode(outcome.errorCode()),
                            outcome.errorMessage()));
              }
            });
  }

  private void note(@Nullable Throwable failure) {
    if (failure == null || tasks.isClosed()) {
      trouble = null;
      return;
    }
    String cause = String.valueOf(ControllerClient.told(failure).getMessage());
    if (trouble == null) {
      LOG.warn("Remote storage can't be used: {}", cause);
    }
    trouble = cause;
  }

  private static ObjectStoreException refusal(String cause) {
    return new ObjectStoreException(ObjectStoreException.Reason.MISCONFIGURED, cause);
  }
}
