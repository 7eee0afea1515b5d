package io.barnabas.backup;

import static io.barnabas.environment.Stages.recovery;
import static java.util.concurrent.CompletableFuture.failedStage;

import io.barnabas.config.BackupConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicsImage;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.remotelog.catalog.ShardStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the objects of deleted topics after the grace period. The state is kept in the bucket, so
 * any broker can continue the work. A topic counts as deleted if it is missing from a {@link
 * CurrentImage} obtained after its objects were listed. Confined to the home shard.
 */
final class DeletedTopics {
  private static final Logger LOG = LoggerFactory.getLogger(DeletedTopics.class);
  private static final int MAX_REMEMBERED = 1_000;

  private final CurrentImage current;
  private final ShardStore store;
  private final BackupConfig config;

  /** The configs of recently deleted topics, which are no longer in the metadata. */
  private final SequencedMap<Uuid, SavedTopic> remembered = new LinkedHashMap<>();

  private Map<Uuid, Deletion> known = new TreeMap<>();
  private int scansDue = 1;
  private boolean hasScanned;
  private CompletableFuture<Void> completion = CompletableFuture.completedFuture(null);
  private boolean isInventoryComplete;

  DeletedTopics(CurrentImage current, BackupConfig config) {
    this.current = current;
    this.config = config;
    store = current.store();
  }

  /**
   * Schedules two scans, because the topic's first upload may still be in progress during the first
   * scan.
   */
  void onDeleted(SavedTopic topic) {
    scansDue = 2;
    remembered.putLast(topic.id(), topic);
    if (remembered.size() > MAX_REMEMBERED) {
      remembered.pollFirstEntry();
    }
  }

  /** Whether this broker has seen the topic's deletion, in the metadata or in the bucket. */
  boolean isDeleted(Uuid topicId) {
    return current.controller().image().topics().find(topicId) == null
        && (remembered.containsKey(topicId) || known.containsKey(topicId));
  }

  /** Forces a new scan. Called when another broker is in charge, or when a scan has failed. */
  void invalidate() {
    scansDue = Math.max(1, scansDue);
  }

  /**
   * Records topic deletions and restores in the bucket. Makes no request if there have been none.
   */
  CompletionStage<Void> scan() {
    TopicsImage live = current.controller().image().topics();
    if (scansDue == 0 && known.keySet().stream().allMatch(id -> live.find(id) == null)) {
      return Stages.done();
    }
    scansDue = Math.max(0, scansDue - 1);
    return current
        .generation()
        .thenCompose(_ -> updateInventory())
        .thenCompose(_ -> Deletion.list(store))
        .thenAccept(found -> known = found)
        .thenCompose(_ -> new Listing(store).topics().thenCombine(lastCopy(), this::described))
        .thenCompose(
            stored ->
                known.isEmpty() && unnoted(stored, live).isEmpty()
                    ? Stages.done()
                    : current
                        .get()
                        .thenCompose(
                            image ->
                                forgetRestored(image)
                                    .thenCompose(_ -> note(unnoted(stored, image.topics())))))
        .whenComplete(
            (_, failure) -> {
              hasScanned = failure == null;
              if (failure != null) {
                invalidate();
              }
            });
  }

  /**
   * Completing the inventory can take a request per partition, so restore points do not wait for
   * it.
   */
  private CompletionStage<Void> updateInventory() {
    var inventory = new TieredInventory(store);
    if (!isInventoryComplete && completion.isDone()) {
      completion =
          inventory
              .complete(current.controller().image())
              .thenRun(() -> isInventoryComplete = true)
              .toCompletableFuture();
      Stages.onFailure(completion, _ -> invalidate());
    }
    return inventory.prune(current);
  }

  private List<SavedTopic> unnoted(List<SavedTopic> stored, TopicsImage live) {
    return stored.stream()
        .filter(it -> live.find(it.id()) == null && !known.containsKey(it.id()))
        .toList();
  }

  private CompletionStage<Void> forgetRestored(ClusterImage image) {
    return Stages.each(
        store.shard(),
        known.values(),
        1,
        it -> image.topics().find(it.topic().id()) == null ? Stages.done() : forget(it));
  }

  private CompletionStage<Void> forget(Deletion deletion) {
    remembered.remove(deletion.topic().id());
    return deletion.forget(store).thenRun(() -> known.remove(deletion.topic().id()));
  }

  /**
   * Returns the topics that the bucket may hold. The listing alone misses topics whose records are
   * all in packs, because they have no folder.
   */
  private List<SavedTopic> described(List<SavedTopic> listed, ClusterImage copy) {
    Map<Uuid, SavedTopic> all = new TreeMap<>();
    listed.forEach(it -> all.put(it.id(), it));
    copy.topics().all().stream()
        .filter(it -> Backup.covers(it.name()))
        .forEach(it -> all.put(it.id(), SavedTopic.of(copy, it)));
    remembered.values().stream()
        .filter(it -> config.isEnabled() || all.containsKey(it.id()))
        .forEach(it -> all.put(it.id(), it));
    return List.copyOf(all.values());
  }

  private CompletionStage<Void> note(List<SavedTopic> topics) {
    return Stages.each(
        store.shard(),
        topics,
        1,
        topic -> {
          LOG.info(
              "The deleted topic {} stays in remote storage for {} ms",
              topic.name(),
              config.graceMs());
          return write(
              new Deletion(1, Deletion.State.KEPT, store.shard().clock().stampMs(), topic));
        });
  }

  /**
   * Reads the latest metadata copy, which still describes topics that were deleted just before this
   * broker started, or that a restore left out.
   */
  private CompletionStage<ClusterImage> lastCopy() {
    CompletionStage<ClusterImage> none = CompletableFuture.completedStage(ClusterImage.empty(""));
    if (!config.isEnabled()) {
      return none;
    }
    MetadataCopies copies = new MetadataCopies(store, config);
    return copies
        .list()
        .thenCompose(
            names ->
                names.stream()
                    .filter(it -> it.number() > 0)
                    .findFirst()
                    .map(it -> copies.read(it).thenApply(MetadataCopies.Copy::image))
                    .orElse(none))
        .exceptionallyCompose(
            recovery(
                it ->
                    ObjectStoreException.isLoss(it) || it instanceof InvalidConfigException
                        ? none
                        : failedStage(it)));
  }

  private CompletionStage<Deletion> write(Deletion next) {
    return next.write(store)
        .thenApply(
            stored -> {
              known.put(stored.topic().id(), stored);
              return stored;
            });
  }

  /**
   * Writes complete catalogs for each deleted topic whose last restore point expires before its
   * grace period ends.
   */
  CompletionStage<Void> outlive(RestorePoints expiring, Set<Uuid> inKeptPoints) {
    if (!hasScanned) {
      return failedStage(ClusterRestore.refusal("the deleted topics are not known yet"));
    }
    List<SavedTopic> topics =
        known.values().stream()
            .filter(
                it ->
                    it.state() == Deletion.State.KEPT
                        && it.remainingMs(config.graceMs(), nowMs()) > 0)
            .map(Deletion::topic)
            .filter(it -> !inKeptPoints.contains(it.id()))
            .toList();
    return Stages.each(
        store.shard(),
        topics.isEmpty() ? List.of() : expiring.landmarks().reversed(),
        1,
        name ->
            ObjectStoreException.ifLost(
                name.read(store).thenCompose(it -> seal(it, topics)), _ -> Stages.done()));
  }

  /**
   * Seals the topics at the restore point. A partition already sealed at a later point is left
   * unchanged.
   */
  private CompletionStage<Void> seal(RestorePoint point, List<SavedTopic> topics) {
    Set<Uuid> ids = point.topicIds();
    List<SavedTopic> own = topics.stream().filter(it -> ids.contains(it.id())).toList();
    RestoredLogs logs =
        new RestoredLogs(
            store,
            Optional.of(point),
            new RestorePoints.Choice(Optional.empty(), true),
            _ -> false);
    return logs.inspect(own, _ -> {})
        .thenCompose(_ -> current.generation())
        .thenCompose(it -> logs.seal(own, it, LOG::info));
  }

  /** Purges the topics whose grace period has ended. */
  CompletionStage<Void> purge(Predicate<Deletion> isUnused) {
    return Stages.each(
        store.shard(),
        known.values().stream()
            .filter(it -> it.remainingMs(config.graceMs(), nowMs()) <= 0 && isUnused.test(it))
            .toList(),
        1,
        this::purge);
  }

  /**
   * Checks the metadata again after claiming the purge, because the topic may have been restored
   * since the scan.
   */
  private CompletionStage<Void> purge(Deletion due) {
    SavedTopic topic = due.topic();
    return current
        .generation()
        .thenCompose(
            _ ->
                write(
                    due.state() == Deletion.State.PURGING
                        ? due
                        : new Deletion(due.number() + 1, Deletion.State.PURGING, nowMs(), topic)))
        .thenCompose(
            claim ->
                claim.state() != Deletion.State.PURGING
                    ? Stages.done()
                    : current
                        .get()
                        .thenCompose(
                            image ->
                                image.topics().find(topic.id()) == null
                                    ? deleteObjects(topic)
                                    : Stages.done())
                        .thenCompose(_ -> forget(claim)));
  }

  private CompletionStage<Void> deleteObjects(SavedTopic topic) {
    RemotePartition objects = new RemotePartition(store, topic.prefix());
    return Stages.repeat(
            store.shard(),
            () ->
                current
                    .generation()
                    .thenCompose(_ -> store.list(topic.prefix(), "", ObjectStore.MAX_LISTED))
                    .thenCompose(
                        listed ->
                            objects
                                .delete(listed.stream().map(ObjectStore.Entry::key).toList())
                                .thenApply(_ -> listed.size() == ObjectStore.MAX_LISTED)))
        .thenRun(() -> LOG.info("Removed the deleted topic {} from remote storage", topic.name()));
  }

  private long nowMs() {
    return store.shard().clock().nowForAge(config.graceMs());
  }
}
