package io.barnabas.backup;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.placement.ReplicaSpread;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.BucketOwner;
import io.barnabas.remotelog.catalog.ShardStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Transfers the bucket to a new cluster and builds that cluster's initial metadata; the brokers
 * download the records later. Each step reuses the work of an earlier run with the same cluster id,
 * so every node gets the same result. Confined to one shard.
 */
public final class ClusterRestore {
  private final ShardStore store;
  private final BrokerConfig config;
  private final MetadataCopies copies;
  private final Consumer<String> out;
  private final List<String> laterGaps = new ArrayList<>();

  /**
   * The new cluster.
   *
   * @param brokers may be empty in a run that writes nothing, which then assumes as many brokers as
   *     the topics need
   * @param without topics to leave out
   */
  public record Target(
      String clusterId,
      List<ReplicaSpread.Place> brokers,
      Set<String> without,
      RestorePoints.Choice choice) {
    private Map<String, String> choices() {
      Map<String, String> all =
          new TreeMap<>(
              Map.of(
                  "brokers",
                  brokers.stream()
                      .map(it -> it.broker() + (it.rack() == null ? "" : ":" + it.rack()))
                      .sorted()
                      .toList()
                      .toString(),
                  "without",
                  new TreeSet<>(without).toString()));
      choice.at().map(Instant::toString).or(choice::id).ifPresent(it -> all.put("at", it));
      return all;
    }
  }

  /** Creates a restore that passes its output lines for the operator to {@code out}. */
  public ClusterRestore(Shard shard, ObjectStore store, BrokerConfig config, Consumer<String> out) {
    this.store = new ShardStore(store, shard);
    this.config = config;
    this.out = out;
    copies = new MetadataCopies(this.store, config.backup());
  }

  /**
   * Whether the bucket holds a complete or partial backup, in the current format or that of 0.3.0.
   */
  public static CompletionStage<Boolean> hasBackup(ObjectStore store) {
    // Other programs use this folder name too, so match the leading zeros of a 20-digit generation.
    return store.list(MetadataCopies.FOLDER + "0".repeat(10), "", 1).thenApply(it -> !it.isEmpty());
  }

  /** How far a run goes. */
  public enum Mode {
    /** Checks the objects, and writes nothing. */
    DRY_RUN,
    /** Also builds each log and reads all its records, and writes nothing. */
    REHEARSAL,
    /** Takes over the bucket, unless the cluster that owns it is still running. */
    RESTORE,
    TAKE_OVER;

    public boolean writes() {
      return this == RESTORE || this == TAKE_OVER;
    }
  }

  /** Runs the restore. A failure has a message meant for the operator. */
  public CompletionStage<ClusterImage> run(Target target, Mode mode) {
    return BucketOwner.latest(store)
        .thenCompose(
            last ->
                copies
                    .list()
                    .thenCompose(
                        names -> {
                          long written =
                              names.stream()
                                  .filter(it -> it.number() > 0)
                                  .mapToLong(MetadataCopies.Name::generation)
                                  .max()
                                  .orElse(0);
                          Optional<BucketOwner> begun =
                              last.filter(it -> it.clusterId().equals(target.clusterId()));
                          long generation =
                              begun
                                  .map(BucketOwner::generation)
                                  .orElse(
                                      Math.max(
                                              written, last.map(BucketOwner::generation).orElse(0L))
                                          + 1);
                          if (generation <= written) {
                            throw refusal(
                                "cluster %s has run already. To add a node to it, proceed as after a lost disk; to restore again, use a new cluster id"
                                    .formatted(target.clusterId()));
                          }
                          var plan = new MetadataCopies.Name(generation, 0);
                          if (names.contains(plan) && mode != Mode.REHEARSAL) {
                            return adopt(plan, target);
                          }
                          return (mode == Mode.RESTORE && begun.isEmpty() && last.isPresent()
                                  ? requireSilent(last.get())
                                  : Stages.done())
                              .thenCompose(_ -> choose(target, begun))
                              .thenCompose(
                                  backup ->
                                      restore(
                                          backup,
                                          target,
                                          ownerOf(backup, target, generation),
                                          mode))
                              .thenCompose(
                                  image ->
                                      mode.writes()
                                          ? agree(plan, target, image)
                                          : completedStage(image));
                        }));
  }

  private CompletionStage<Void> requireSilent(BucketOwner owner) {
    long intervalMs = config.backup().checkIntervalMs(config.remoteLog().taskIntervalMs());
    return new OwnerWatch(store, intervalMs, out)
        .seesWrites()
        .thenAccept(
            isAlive -> {
              if (isAlive) {
                throw refusal(
                    "cluster %s is running and writes to this bucket, so nothing was changed. To test the backup, use --rehearse. To replace that cluster, stop it or add --take-over"
                        .formatted(owner.clusterId()));
              }
            });
  }

  /**
   * The owner id includes the restore point's time, so that a repeated run cannot seal some
   * partitions at a different point.
   */
  private static BucketOwner ownerOf(ChosenBackup backup, Target target, long generation) {
    return new BucketOwner(
        generation,
        target.clusterId() + backup.point().map(it -> "@" + it.name().timeMs()).orElse(""),
        target.clusterId());
  }

  /**
   * A repeated run keeps the first run's restore point, even if the old cluster has written a newer
   * point since.
   */
  private CompletionStage<ChosenBackup> choose(Target target, Optional<BucketOwner> begun) {
    return RestorePoints.list(store)
        .thenCompose(
            all -> {
              Optional<RestorePoint.Name> fixed =
                  begun.flatMap(owner -> all.last(it -> owner.id().endsWith("@" + it.timeMs())));
              RestorePoints points =
                  fixed
                      .filter(_ -> target.choice().isNewest())
                      .map(it -> new RestorePoints(store, List.of(it)))
                      .orElse(all);
              return ChosenBackup.find(copies, points, target.choice(), out.andThen(laterGaps::add))
                  .thenApply(
                      backup -> {
                        if (fixed.isPresent() && fixed.get().timeMs() != backup.timeMs()) {
                          throw refusal(
                              "this restore was begun with --at %s: use the same value, or a new cluster id"
                                  .formatted(fixed.get().time()));
                        }
                        return backup;
                      });
            });
  }

  private CompletionStage<ClusterImage> agree(
      MetadataCopies.Name plan, Target target, ClusterImage image) {
    return copies
        .write(
            plan, new MetadataCopies.Copy(store.shard().clock().wallMs(), target.choices(), image))
        .thenCompose(_ -> adopt(plan, target));
  }

  private CompletionStage<ClusterImage> adopt(MetadataCopies.Name plan, Target target) {
    return copies
        .read(plan)
        .thenApply(
            copy -> {
              if (!copy.settings().equals(target.choices())) {
                throw refusal(
                    "this restore was begun with %s: use the same options, or a new cluster id"
                        .formatted(copy.settings()));
              }
              return copy.image();
            });
  }

  private CompletionStage<ClusterImage> restore(
      ChosenBackup backup, Target target, BucketOwner owner, Mode mode) {
    long nowMs = store.shard().clock().wallMs();
    backup.describe(nowMs, out);
    Predicate<SavedTopic> staysMirror =
        it -> MirrorTopic.isReadOnly(backup.metadata().image(), it.name());
    RestoredLogs logs = new RestoredLogs(store, backup.point(), target.choice(), staysMirror);
    return topics(backup, target.without())
        .thenCompose(
            topics -> {
              // Every partition is checked before anything is fenced.
              CompletionStage<Void> inspected =
                  logs.inspect(topics, mode == Mode.DRY_RUN ? out : _ -> {});
              CompletionStage<Void> done =
                  switch (mode) {
                    case DRY_RUN -> inspected;
                    case REHEARSAL ->
                        inspected
                            .thenCompose(_ -> logs.rehearse(topics, out))
                            .thenAccept(
                                records ->
                                    out.accept(
                                        "Read %d records of %d topics."
                                            .formatted(records, topics.size())));
                    case RESTORE, TAKE_OVER ->
                        inspected
                            .thenCompose(_ -> claim(owner))
                            .thenCompose(_ -> logs.seal(topics, owner.generation(), out))
                            .thenCompose(
                                _ ->
                                    backup.point().isEmpty()
                                        ? Stages.done()
                                        : logs.abandonLater(topics, owner.generation()));
                  };
              return done.thenApply(
                  _ -> {
                    if (mode == Mode.REHEARSAL
                        && !laterGaps.isEmpty()
                        && !target.choice().allowsGaps()) {
                      throw refusal(
                          "this restore point is complete, but the backup is behind. "
                              + laterGaps.getFirst());
                    }
                    if (logs.listedBytes() > 0 && mode != Mode.REHEARSAL) {
                      out.accept(
                          "Objects with a total of %d bytes exist, but were not read. Use --rehearse to read them all."
                              .formatted(logs.listedBytes()));
                    }
                    var image = new RestoredImage(backup.metadata(), config, target, owner, out);
                    topics.forEach(
                        it -> image.add(it, logs.epochOf(it) + 1, nowMs, logs.sizeOf(it)));
                    return image.build(nowMs);
                  });
            });
  }

  private CompletionStage<Void> claim(BucketOwner owner) {
    return owner
        .claim(store)
        .thenAccept(
            isOwn -> {
              if (!isOwn) {
                throw refusal("another restore has just taken the bucket");
              }
            });
  }

  private CompletionStage<List<SavedTopic>> topics(ChosenBackup backup, Set<String> without) {
    Map<Uuid, SavedTopic> topics = backup.topics();
    for (String name : without) {
      if (!topics.values().removeIf(it -> it.name().equals(name)) && Backup.covers(name)) {
        throw refusal("the backup has no topic " + name);
      }
    }
    return backup.point().isPresent()
        ? completedStage(List.copyOf(topics.values()))
        : asListed(topics);
  }

  /**
   * Reconciles the topics with a listing of the bucket, because in a 0.3.0 backup the partitions
   * may be newer than the metadata.
   */
  private CompletionStage<List<SavedTopic>> asListed(Map<Uuid, SavedTopic> topics) {
    Listing listing = new Listing(store);
    return Deletion.list(store)
        .thenAccept(
            all ->
                all.values().stream()
                    .filter(it -> it.state() == Deletion.State.PURGING)
                    .forEach(it -> topics.remove(it.topic().id())))
        .thenCompose(_ -> listing.topics())
        .thenAccept(
            stored ->
                stored.stream()
                    .filter(it -> !topics.containsKey(it.id()))
                    .forEach(
                        it ->
                            out.accept(
                                "Not restored: topic %s (%s) is deleted, left out, or newer than the metadata. See --topic"
                                    .formatted(it.name(), it.id()))))
        .thenCompose(
            _ ->
                Stages.each(
                    store.shard(),
                    topics.values(),
                    8,
                    topic -> listing.grown(topic).thenAccept(it -> topics.put(it.id(), it))))
        .thenApply(_ -> List.copyOf(topics.values()));
  }

  static RefusedException refusal(String why) {
    return new RefusedException(ErrorCode.INVALID_REQUEST, why);
  }
}
