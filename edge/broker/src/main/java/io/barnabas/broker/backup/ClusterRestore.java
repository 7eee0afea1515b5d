package io.barnabas.broker.backup;

import io.barnabas.environment.Internal;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.placement.ReplicaSpread;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.remote.BucketOwner;
import io.barnabas.replication.remote.ShardStore;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Gives the bucket to a new cluster, and makes the metadata that it begins with. The brokers
 * download the records. Each step finds what an earlier run with the same cluster id has done, so
 * every node gets the same result. One shard.
 */
@Internal
public final class ClusterRestore {
  private final ShardStore store;
  private final BrokerConfig config;
  private final MetadataCopies copies;
  private final Consumer<String> out;

  /**
   * The new cluster.
   *
   * @param without topics to leave out
   */
  public record Target(String clusterId, List<ReplicaSpread.Place> brokers, Set<String> without) {
    private Map<String, String> choices() {
      return new TreeMap<>(
          Map.of(
              "brokers",
              brokers.stream()
                  .map(it -> it.broker() + (it.rack() == null ? "" : ":" + it.rack()))
                  .sorted()
                  .toList()
                  .toString(),
              "without",
              new TreeSet<>(without).toString()));
    }
  }

  /**
   * @param out takes lines for the operator
   */
  public ClusterRestore(Shard shard, ObjectStore store, BrokerConfig config, Consumer<String> out) {
    this.store = new ShardStore(store, shard);
    this.config = config;
    this.out = out;
    copies = new MetadataCopies(this.store, config.backup());
  }

  /** A dry run writes nothing. Fails with a message for the operator. */
  public CompletionStage<ClusterImage> run(Target target, boolean isDryRun) {
    return BucketOwner.latest(store)
        .thenCompose(
            last ->
                copies
                    .list()
                    .thenCompose(
                        names -> {
                          MetadataCopies.Name source =
                              names.stream()
                                  .filter(it -> it.number() > 0)
                                  .findFirst()
                                  .orElseThrow(
                                      () ->
                                          refusal(
                                              "the bucket has no backup: check remote.storage.url"));
                          BucketOwner owner = nextOwner(last, source, target.clusterId());
                          var plan = new MetadataCopies.Name(owner.generation(), 0);
                          return names.contains(plan)
                              ? adopt(plan, target)
                              : copies
                                  .read(source)
                                  .thenCompose(copy -> restore(copy, target, owner, isDryRun))
                                  .thenCompose(
                                      image ->
                                          isDryRun
                                              ? CompletableFuture.completedStage(image)
                                              : agree(plan, target, image));
                        }));
  }

  private static BucketOwner nextOwner(
      Optional<BucketOwner> last, MetadataCopies.Name source, String clusterId) {
    long generation = Math.max(source.generation(), last.map(BucketOwner::generation).orElse(0L));
    if (last.isEmpty() || !last.get().clusterId().equals(clusterId)) {
      return new BucketOwner(generation + 1, clusterId, clusterId);
    }
    if (generation == source.generation()) {
      throw refusal(
          "cluster %s has run already. A node joins it as after a lost disk; a new restore needs a new cluster id"
              .formatted(clusterId));
    }
    return last.get();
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
                    "this restore was begun with %s: give the same, or a new cluster id"
                        .formatted(copy.settings()));
              }
              return copy.image();
            });
  }

  /** Every catalog is read before anything is fenced. */
  private CompletionStage<ClusterImage> restore(
      MetadataCopies.Copy copy, Target target, BucketOwner owner, boolean isDryRun) {
    out.accept(
        "Backup of cluster %s, with the metadata of %s"
            .formatted(copy.image().clusterId(), Instant.ofEpochMilli(copy.timeMs())));
    RestoredLogs logs = new RestoredLogs(store, out);
    return topics(copy.image(), target.without())
        .thenCompose(
            topics ->
                (isDryRun
                        ? logs.inspect(topics)
                        : new RestoredLogs(store, _ -> {})
                            .inspect(topics)
                            .thenCompose(_ -> claim(owner))
                            .thenCompose(
                                _ ->
                                    logs.seal(
                                        topics,
                                        owner.generation(),
                                        it -> MirrorTopic.isReadOnly(copy.image(), it.name()))))
                    .thenApply(
                        _ -> {
                          var image = new RestoredImage(copy, config, target, owner, out);
                          topics.forEach(it -> image.add(it, logs.epochOf(it) + 1));
                          return image.build();
                        }));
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

  private CompletionStage<List<SavedTopic>> topics(ClusterImage image, Set<String> without) {
    for (String name : without) {
      if (image.topics().find(name) == null) {
        throw refusal("the backup has no topic " + name);
      }
    }
    Listing listing = new Listing(store);
    Map<Uuid, SavedTopic> topics = new LinkedHashMap<>();
    image.topics().all().stream()
        .filter(it -> Backup.covers(it.name()) && !without.contains(it.name()))
        .forEach(it -> topics.put(it.id(), SavedTopic.of(image, it)));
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
