package io.barnabas.backup;

import io.barnabas.config.BackupConfig;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.backup.CatalogSeal;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.CatalogScan;
import io.barnabas.remotelog.catalog.Packs;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.remotelog.catalog.ShardStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Deletes restore points older than the retention window, and then the objects that no remaining
 * point needs. While a bucket has restore points, only this class deletes records from it. Confined
 * to the home shard.
 */
final class RestorePointExpiry {
  private static final int PARALLEL = 4;

  private final CurrentImage current;
  private final ShardStore store;
  private final BackupConfig config;
  private final DeletedTopics deleted;

  /** How far each partition has been swept, so that an unchanged partition costs no request. */
  private final Map<SavedLog.Key, List<Floor>> swept = new HashMap<>();

  private record Floor(long catalog, long expiredNumber) {
    static final Floor ALL = new Floor(0, 0);

    static Floor of(@Nullable SavedLog log) {
      return log == null
          ? ALL
          : new Floor(log.merged().catalog().number(), log.merged().expiredNumber());
    }

    Floor min(Floor other) {
      return new Floor(
          Math.min(catalog, other.catalog), Math.min(expiredNumber, other.expiredNumber));
    }
  }

  /**
   * The oldest objects that the retained restore points need. A partition that is missing from any
   * of these points keeps all its objects.
   */
  private static final class Needs {
    final Map<SavedLog.Key, Floor> floors = new LinkedHashMap<>();
    final Set<Uuid> topics = new HashSet<>();
    final Set<String> keys = new HashSet<>();
    long pack = Long.MAX_VALUE;

    /** The floors of the complete restore point that is retained from before the window, if any. */
    final Map<SavedLog.Key, Floor> spared = new HashMap<>();

    long metadata = Long.MAX_VALUE;
    long generation = Long.MAX_VALUE;

    void add(RestorePoint point) {
      if (pack == Long.MAX_VALUE) {
        point.logs().forEach((key, log) -> floors.put(key, Floor.of(log)));
      }
      floors.replaceAll((key, floor) -> floor.min(Floor.of(point.logs().get(key))));
      addKeys(point);
      pack = Math.min(pack, point.name().number());
      metadata = Math.min(metadata, point.metadata().number());
    }

    void spare(RestorePoint point) {
      addKeys(point);
      point.logs().forEach((key, log) -> spared.put(key, Floor.of(log)));
    }

    long oldestCatalog(SavedLog.Key key) {
      Floor floor = floors.getOrDefault(key, Floor.ALL);
      return floor.min(spared.getOrDefault(key, floor)).catalog();
    }

    private void addKeys(RestorePoint point) {
      generation = Math.min(generation, point.name().generation());
      topics.addAll(point.topicIds());
      keys.add(point.metadataName().key());
      point.packs().forEach(it -> keys.add(Packs.keyOf(it)));
    }
  }

  RestorePointExpiry(CurrentImage current, BackupConfig config, DeletedTopics deleted) {
    this.current = current;
    this.config = config;
    this.deleted = deleted;
    store = current.store();
  }

  CompletionStage<Void> expire() {
    return RestorePoints.list(store)
        .thenCompose(all -> all.names().isEmpty() ? Stages.done() : expire(all));
  }

  private CompletionStage<Void> expire(RestorePoints all) {
    List<RestorePoint.Name> names = all.names();
    int first =
        firstKept(all, store.shard().clock().nowForAge(config.windowMs()), config.windowMs());
    // Keep the last complete point before the window. A restore needs it to reach the start of the
    // window, or if no later point is complete.
    List<RestorePoint.Name> spared =
        new RestorePoints(store, names.subList(0, first + 1))
            .last(RestorePoint.Name::isComplete).filter(it -> !it.equals(names.get(first))).stream()
                .toList();
    var expired =
        new RestorePoints(
            store, names.stream().limit(first).filter(it -> !spared.contains(it)).toList());
    var kept = new RestorePoints(store, names.subList(first, names.size()));
    Needs needs = new Needs();
    return Stages.each(
            store.shard(), kept.landmarks(), 1, it -> it.read(store).thenAccept(needs::add))
        .thenCompose(_ -> Stages.all(spared, it -> it.read(store).thenAccept(needs::spare)))
        .thenCompose(_ -> deleted.outlive(expired, needs.topics))
        .thenCompose(_ -> delete(expired.names().stream().map(RestorePoint.Name::key).toList()))
        .thenCompose(_ -> deletePacks(needs))
        .thenCompose(
            _ ->
                deleted.purge(
                    it ->
                        it.timeMs() < names.getLast().timeMs()
                            && !needs.topics.contains(it.topic().id())))
        .thenCompose(_ -> sweep(needs))
        .thenCompose(_ -> deleteMetadata(needs, kept));
  }

  /**
   * Returns the index of the last restore point before the retention window. After a restore, all
   * points are kept for a full window, in case the operator chose the wrong point.
   */
  static int firstKept(RestorePoints all, long nowMs, long windowMs) {
    RestorePoint.Name newest = all.names().getLast();
    // A point must be old by both the broker's clock and the store's, since either may be wrong.
    // Timestamps far in the future are ignored.
    Predicate<RestorePoint.Name> isOld =
        it ->
            (nowMs - it.timeMs() >= windowMs || newest.timeMs() > nowMs + windowMs)
                && newest.storedMs() - it.storedMs() >= windowMs;
    return all.last(isOld)
        .filter(it -> it.generation() == newest.generation())
        .map(all.names()::indexOf)
        .orElse(0);
  }

  /**
   * Checks ownership before each deletion, because a restore may take over the bucket at any time.
   */
  private CompletionStage<Void> delete(List<String> keys) {
    return Stages.each(
        store.shard(),
        keys,
        PARALLEL,
        key -> current.generation().thenCompose(_ -> store.delete(key)));
  }

  private CompletionStage<Void> deletePacks(Needs needs) {
    String end = Packs.FOLDER + Attempt.digits(needs.pack);
    List<String> keys = new ArrayList<>();
    return store
        .visit(Packs.FOLDER + "0", "", it -> it.key().compareTo(end) < 0 && keys.add(it.key()))
        .thenCompose(_ -> delete(keys.stream().filter(it -> !needs.keys.contains(it)).toList()));
  }

  /**
   * Deletes unused metadata copies. Copies written by 0.3.0 are deleted once there is a complete
   * restore point, because that backup's catalogs are no longer updated.
   */
  private CompletionStage<Void> deleteMetadata(Needs needs, RestorePoints kept) {
    boolean isReplaced = kept.names().getLast().isComplete();
    Predicate<MetadataCopies.Name> isUnused =
        it ->
            it.id() != 0
                ? it.number() < needs.metadata && !needs.keys.contains(it.key())
                : it.isReleased()
                    ? isReplaced
                    : it.generation() < kept.names().getFirst().generation();
    return new MetadataCopies(store, config)
        .list()
        .thenCompose(
            names -> {
              List<MetadataCopies.Name> unused = names.stream().filter(isUnused).toList();
              // A previous owner's last metadata copy is deleted last, so that an interrupted
              // cleanup is repeated.
              long generation = kept.names().getLast().generation();
              boolean endsOwner =
                  needs.generation == generation
                      && unused.stream()
                          .anyMatch(it -> it.id() != 0 && it.generation() < generation);
              return (endsOwner ? deleteDropped(needs) : Stages.done())
                  .thenCompose(_ -> delete(unused.stream().map(MetadataCopies.Name::key).toList()));
            });
  }

  /** Deletes the records and partitions that a restore to an earlier time has left unused. */
  private CompletionStage<Void> deleteDropped(Needs needs) {
    return current
        .get()
        .thenApply(
            image -> image.topics().all().stream().map(it -> SavedTopic.of(image, it)).toList())
        .thenCompose(new Listing(store)::surplus)
        .thenCompose(
            keys ->
                Stages.each(
                    store.shard(), keys, PARALLEL, it -> unlessDamaged(deleteAbandoned(it))))
        .thenCompose(
            _ ->
                Stages.each(
                    store.shard(),
                    needs.floors.keySet(),
                    PARALLEL,
                    it -> unlessDamaged(deleteDropped(it, needs.oldestCatalog(it)))));
  }

  /**
   * Deletes an abandoned partition's objects but keeps its empty catalog, because the partition may
   * be being added again.
   */
  private CompletionStage<Void> deleteAbandoned(SavedLog.Key key) {
    return current
        .generation()
        .thenCompose(it -> CatalogSeal.abandon(store.shard(), key.in(store), it))
        .thenCompose(_ -> key.in(store).latest())
        .thenCompose(
            it ->
                it.author().leaderEpoch() >= 0
                    ? Stages.done()
                    : sweep(key, 0, new Floor(it.number(), it.expiredNumber())));
  }

  private CompletionStage<Void> deleteDropped(SavedLog.Key key, long catalog) {
    return catalog == 0
        ? Stages.done()
        : current
            .generation()
            .thenCompose(_ -> key.in(store).catalog(catalog))
            .thenCompose(it -> new CatalogScan(store.shard(), key.in(store), it).deleteDropped());
  }

  /**
   * Skips a partition with lost or corrupt objects, so that it does not block the other partitions.
   */
  private static CompletionStage<Void> unlessDamaged(CompletionStage<Void> deletion) {
    return ObjectStoreException.ifLost(deletion, _ -> Stages.done());
  }

  private CompletionStage<Void> sweep(Needs needs) {
    swept.keySet().retainAll(needs.floors.keySet());
    return Stages.each(
        store.shard(),
        needs.floors.entrySet(),
        PARALLEL,
        it ->
            unlessDamaged(
                sweep(
                    it.getKey(),
                    needs.spared.getOrDefault(it.getKey(), Floor.ALL),
                    it.getValue())));
  }

  /**
   * Deletes the history before the spared restore point's catalog, and between that catalog and the
   * retention window.
   */
  private CompletionStage<Void> sweep(SavedLog.Key key, Floor spared, Floor floor) {
    List<Floor> state = List.of(spared, floor);
    return state.equals(swept.get(key))
        ? Stages.done()
        : sweep(key, 0, spared.min(floor))
            .thenCompose(_ -> sweep(key, spared.catalog(), floor))
            .thenRun(() -> swept.put(key, state));
  }

  private CompletionStage<Void> sweep(SavedLog.Key key, long aboveNumber, Floor floor) {
    return floor.catalog() <= aboveNumber + 1
        ? Stages.done()
        : Stages.repeat(
            store.shard(),
            () ->
                current
                    .generation()
                    .thenCompose(
                        _ ->
                            key.in(store)
                                .deleteHistory(aboveNumber, floor.catalog(), floor.expiredNumber()))
                    .thenApply(isDone -> !isDone));
  }
}
