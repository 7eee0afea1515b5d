package io.barnabas.backup;

import static io.barnabas.backup.ClusterRestore.refusal;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.config.BackupConfig;
import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.config.topic.ValidationSettings;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.controller.RestoredTopic;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.BucketOwner;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.remotelog.catalog.ShardStore;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Prepares a topic in the bucket for creation: either a deleted topic with its old id, or a copy of
 * any topic under a new name. The brokers download the records later. Single-use, and confined to
 * one shard.
 */
public final class TopicRestore {
  /**
   * The config in a {@link Deletion} that holds the time of the restore point at which the topic
   * was sealed.
   */
  private static final String SEALED_AT = ClusterState.PREFIX + "restore.point";

  private final ShardStore store;
  private final BackupConfig config;
  private final RestorePoints.Choice choice;
  private final Consumer<String> out;

  private record Source(SavedTopic topic, Optional<RestorePoint> point) {}

  /** A restore whose objects are checked. Nothing is written yet. */
  public interface Plan {
    /**
     * Returns the topic to create. Validate it with the controller before sealing, because a seal
     * would fence the leaders of a live topic.
     */
    CreatableTopic topic();

    /** Where a partition's restored records end. */
    long endOffset(int partition);

    /** Returns the size of the largest partition. */
    long sizeBytes();

    /** Seals the partitions, and completes with the topic to send in CreateTopics. */
    CompletionStage<CreatableTopic> seal();
  }

  /** Creates a restore that passes its output lines for the operator to {@code out}. */
  public TopicRestore(
      Shard shard,
      ObjectStore store,
      BackupConfig config,
      RestorePoints.Choice choice,
      Consumer<String> out) {
    this.store = new ShardStore(store, shard);
    this.config = config;
    this.choice = choice;
    this.out = out;
  }

  public CompletionStage<Plan> plan(
      String clusterId, String nameOrId, Optional<String> newName, int brokers) {
    if (newName.filter(InternalTopics::contains).isPresent()) {
      return failedStage(refusal("--as names an internal topic"));
    }
    return BucketOwner.latest(store)
        .thenApply(
            owner ->
                owner
                    .filter(it -> it.clusterId().equals(clusterId))
                    .orElseThrow(
                        () -> refusal("the bucket does not belong to cluster " + clusterId)))
        .thenCompose(
            owner ->
                RestorePoints.list(store)
                    .thenCompose(
                        points ->
                            !choice.isNewest() || (newName.isPresent() && !points.names().isEmpty())
                                ? saved(points, nameOrId)
                                : deleted(points, nameOrId))
                    .thenCompose(source -> plan(source, newName, owner.generation(), brokers)));
  }

  private CompletionStage<Plan> plan(
      Source source, Optional<String> newName, long generation, int brokers) {
    SavedTopic topic = source.topic();
    Map<String, String> configs = new TreeMap<>(topic.configs());
    source.point().ifPresent(it -> configs.put(SEALED_AT, it.name().time().toString()));
    if (newName.isPresent() && configs.remove(ScheduleSettings.TARGET) != null) {
      configs.remove(ScheduleSettings.PAUSED);
      configs.remove(ScheduleSettings.ID_SCOPE);
      configs.remove(ScheduleSettings.PARTITIONER);
      out.accept("The copy is not a schedule topic, so that no record is delivered a second time");
    } else if (!ScheduleSettings.targetIn(configs).isEmpty()) {
      configs.put(ScheduleSettings.PAUSED, "true");
      out.accept(
          "Delivery from this schedule topic is paused, because records that were delivered or cancelled after the restore point are pending again. Cancel those that you do not want, then delete the topic config schedule.paused");
    }
    if (newName.isPresent()
        && configs.keySet().removeAll(Set.of(ValidationSettings.KEYS, ValidationSettings.VALUES))) {
      out.accept("The copy has no schema validation, because its subjects would have other names");
    }
    Uuid id = newName.isEmpty() ? topic.id() : Uuid.random(store.shard().randomness()::nextUuid);
    var target =
        new SavedTopic(
            newName.orElse(topic.name()),
            id,
            topic.partitions(),
            topic.replicasOn(brokers, out),
            topic.epoch(),
            configs);
    if (topic.replicas() < 0) {
      out.accept(
          "The configs of %s are unknown. The topic is created with %s, and with the partitions that have records"
              .formatted(topic.name(), topic.configs()));
    }
    source
        .point()
        .ifPresent(
            it ->
                out.accept(
                    "Topic %s at the restore point of %s"
                        .formatted(topic.name(), it.name().time())));
    RestoredLogs logs = new RestoredLogs(store, source.point(), choice, _ -> false);
    Plan plan =
        new Plan() {
          @Override
          public CreatableTopic topic() {
            return creation(target, logs.epochOf(target) + 1, sizeBytes());
          }

          @Override
          public long endOffset(int partition) {
            return logs.endOf(topic.id(), partition);
          }

          @Override
          public long sizeBytes() {
            return logs.sizeOf(topic);
          }

          @Override
          public CompletionStage<CreatableTopic> seal() {
            return hold(source, target)
                .thenCompose(held -> logs.seal(topic, held, generation, _ -> {}))
                .thenApply(_ -> topic());
          }
        };
    return logs.inspect(List.of(topic), out).thenApply(_ -> plan);
  }

  /** Finds the topic in the chosen restore point. Gaps in other topics are ignored. */
  private CompletionStage<Source> saved(RestorePoints points, String nameOrId) {
    return points
        .choose(choice.withGaps(), config.maxLagMs(), out)
        .thenCompose(
            point ->
                new MetadataCopies(store, config)
                    .of(point, choice.allowsGaps(), out)
                    .thenCompose(
                        copy -> {
                          Optional<SavedTopic> found =
                              new ChosenBackup(Optional.of(point), copy)
                                  .topics().values().stream()
                                      .filter(
                                          it ->
                                              it.isCalled(nameOrId)
                                                  && !InternalTopics.contains(it.name()))
                                      .findFirst();
                          if (found.isEmpty() && !choice.isNewest()) {
                            throw refusal(
                                "the restore point of %s has no topic %s"
                                    .formatted(point.name().time(), nameOrId));
                          }
                          return found.isEmpty()
                              ? deleted(points, nameOrId)
                              : requireUnique(found.get(), nameOrId)
                                  .thenApply(_ -> whole(found.get(), point, 0));
                        }));
  }

  /**
   * Fails if a deleted topic had the same name. Producers may have auto-created the topic again,
   * while the operator means the deleted topic.
   */
  private CompletionStage<Void> requireUnique(SavedTopic found, String nameOrId) {
    return !choice.isNewest()
        ? Stages.done()
        : Deletion.list(store)
            .thenAccept(
                all -> {
                  List<Deletion> others =
                      all.values().stream()
                          .filter(
                              it ->
                                  it.topic().isCalled(nameOrId)
                                      && !it.topic().id().equals(found.id()))
                          .toList();
                  if (!others.isEmpty()) {
                    throw refusal(
                        "several topics have had that name, so pass a topic id to --topic. The newest topic is %s; the deleted topics are %s"
                            .formatted(found.id(), describe(others)));
                  }
                });
  }

  private Source whole(SavedTopic topic, RestorePoint point, long toleranceMs) {
    long saved =
        point.logs().entrySet().stream()
            .filter(
                it ->
                    it.getKey().topicId().equals(topic.id())
                        && Math.abs(point.name().timeMs() - it.getValue().timeMs()) <= toleranceMs)
            .count();
    if (saved < topic.partitions() && !choice.allowsGaps()) {
      throw refusal(
          "the restore point of %s is partial: %s. Use --allow-gaps to restore it anyway, or --list to see the other points"
              .formatted(point.name().time(), String.join("; ", point.gaps())));
    }
    return new Source(topic, Optional.of(point));
  }

  /**
   * Finds a deleted topic. Tolerates slightly older partitions in its last restore point, because
   * the deletion itself may have made that point partial.
   */
  private CompletionStage<Source> deleted(RestorePoints points, String nameOrId) {
    return Deletion.list(store)
        .thenCompose(all -> new Listing(store).grown(choose(all.values(), nameOrId).topic()))
        .thenCompose(
            topic ->
                points
                    .lastWith(topic.id())
                    .thenApply(
                        point ->
                            point
                                .filter(it -> !it.name().isComplete())
                                .map(it -> whole(topic, it, config.maxLagMs()))
                                .orElse(new Source(topic, point))));
  }

  private static Deletion choose(Collection<Deletion> all, String nameOrId) {
    List<Deletion> kept =
        all.stream()
            .filter(
                it ->
                    it.state() != Deletion.State.PURGING
                        && !InternalTopics.contains(it.topic().name()))
            .toList();
    List<Deletion> named = kept.stream().filter(it -> it.topic().isCalled(nameOrId)).toList();
    if (named.size() == 1) {
      return named.getFirst();
    }
    throw refusal(
        named.isEmpty()
            ? "the bucket has no deleted topic %s, or the brokers have not recorded the deletion yet. Check the name. A live topic can be restored under another name with --as, if backup is enabled and a restore point has the topic. Deleted topics in the bucket: %s"
                .formatted(nameOrId, describe(kept))
            : "several deleted topics have that name, so give the id: " + describe(named));
  }

  private static List<String> describe(List<Deletion> deletions) {
    return deletions.stream()
        .map(
            it ->
                "%s (%s, %s)"
                    .formatted(
                        it.topic().name(), it.topic().id(), Instant.ofEpochMilli(it.timeMs())))
        .toList();
  }

  /**
   * Postpones the purge, and stores the epoch by which a repeated run recognizes its earlier seals.
   */
  private CompletionStage<SavedTopic> hold(Source source, SavedTopic target) {
    long nowMs = store.shard().clock().wallMs();
    return Deletion.list(store)
        .thenCompose(
            all -> {
              Deletion last =
                  all.getOrDefault(
                      target.id(), new Deletion(0, Deletion.State.KEPT, nowMs, target));
              boolean isRepeated =
                  last.state() == Deletion.State.RESTORING
                      && nowMs - last.timeMs() < Deletion.HOLD_MS / 10
                      && last.topic().configs().equals(target.configs());
              return isRepeated || last.state() == Deletion.State.PURGING
                  ? completedStage(last)
                  : latestEpoch(source.topic())
                      .thenCompose(
                          epoch ->
                              new Deletion(
                                      last.number() + 1,
                                      Deletion.State.RESTORING,
                                      nowMs,
                                      target.withEpoch(epoch))
                                  .write(store));
            })
        .thenCompose(
            stored ->
                store
                    .list(source.topic().prefix(), "", 1)
                    .thenApply(
                        left -> {
                          // The write also succeeds if a purge has finished meanwhile, so check
                          // that objects remain.
                          if ((left.isEmpty() && source.point().isEmpty())
                              || stored.state() != Deletion.State.RESTORING) {
                            throw refusal(
                                "the bucket has no data for %s: the topic was in no restore point, or its grace period has just ended"
                                    .formatted(source.topic().name()));
                          }
                          return stored.topic();
                        }));
  }

  private CompletionStage<Integer> latestEpoch(SavedTopic topic) {
    int[] epoch = {topic.epoch()};
    return Stages.each(
            store.shard(),
            IntStream.range(0, topic.partitions()).boxed().toList(),
            16,
            it ->
                new SavedLog.Key(topic.name(), topic.id(), it)
                    .in(store)
                    .latestOrBlank()
                    .thenAccept(
                        catalog -> epoch[0] = Math.max(epoch[0], catalog.author().leaderEpoch())))
        .thenApply(_ -> epoch[0]);
  }

  private static CreatableTopic creation(SavedTopic topic, int epoch, long restoredBytes) {
    return new RestoredTopic(topic.id(), epoch)
        .addTo(
            new CreatableTopic()
                .name(topic.name())
                .numPartitions(topic.partitions())
                .replicationFactor((short) topic.replicas())
                .configs(
                    topic.configs().entrySet().stream()
                        .filter(it -> !ClusterState.isReserved(it.getKey()))
                        .map(
                            it -> new CreatableTopicConfig().name(it.getKey()).value(it.getValue()))
                        .toList()),
            restoredBytes);
  }
}
