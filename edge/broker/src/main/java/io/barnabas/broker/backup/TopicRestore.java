package io.barnabas.broker.backup;

import static io.barnabas.broker.backup.ClusterRestore.refusal;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.Internal;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.controller.RestoredTopic;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.replication.remote.BucketOwner;
import io.barnabas.replication.remote.ShardStore;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Makes a deleted topic ready to be created again, with its id. The brokers download the records.
 * One shard.
 */
@Internal
public final class TopicRestore {
  private final ShardStore store;
  private final Consumer<String> out;

  /**
   * @param out takes lines for the operator
   */
  public TopicRestore(Shard shard, ObjectStore store, Consumer<String> out) {
    this.store = new ShardStore(store, shard);
    this.out = out;
  }

  /**
   * Completes with what to send in CreateTopics. A dry run writes nothing. Its result must pass the
   * controller's validation first: a seal would fence the leaders of a topic that exists.
   */
  public CompletionStage<CreatableTopic> run(
      String clusterId, String nameOrId, int brokers, boolean isDryRun) {
    RestoredLogs logs = new RestoredLogs(store, out);
    return BucketOwner.latest(store)
        .thenApply(
            owner ->
                owner
                    .filter(it -> it.clusterId().equals(clusterId))
                    .orElseThrow(
                        () -> refusal("the bucket does not belong to cluster " + clusterId)))
        .thenCompose(
            owner ->
                Deletion.list(store)
                    .thenApply(all -> choose(all.values(), nameOrId))
                    .thenCompose(
                        deletion ->
                            new Listing(store)
                                .grown(deletion.topic())
                                .thenCompose(
                                    topic ->
                                        isDryRun
                                            ? logs.inspect(List.of(topic)).thenApply(_ -> topic)
                                            : hold(deletion, topic)
                                                .thenCompose(
                                                    held ->
                                                        logs.seal(
                                                                List.of(held),
                                                                owner.generation(),
                                                                _ -> false)
                                                            .thenApply(_ -> held)))))
        .thenApply(topic -> creation(topic, logs.epochOf(topic) + 1, brokers));
  }

  private static Deletion choose(Collection<Deletion> all, String nameOrId) {
    List<Deletion> kept =
        all.stream()
            .filter(
                it ->
                    it.state() != Deletion.State.PURGING
                        && !InternalTopics.contains(it.topic().name()))
            .toList();
    List<Deletion> named =
        kept.stream()
            .filter(
                it ->
                    nameOrId.equals(it.topic().name())
                        || nameOrId.equals(it.topic().id().toString()))
            .toList();
    if (named.size() == 1) {
      return named.getFirst();
    }
    throw refusal(
        named.isEmpty()
            ? "the bucket has no deleted topic %s, or the brokers have yet to note it. It has %s"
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

  /** Keeps the purge away, and fixes the epoch by which a repeated run knows the seals. */
  private CompletionStage<SavedTopic> hold(Deletion deletion, SavedTopic topic) {
    long nowMs = store.shard().clock().wallMs();
    if (deletion.state() == Deletion.State.RESTORING
        && nowMs - deletion.timeMs() < Deletion.HOLD_MS / 10) {
      return CompletableFuture.completedStage(topic);
    }
    RestoredLogs logs = new RestoredLogs(store, _ -> {});
    return logs.inspect(List.of(topic))
        .thenCompose(
            _ ->
                new Deletion(
                        deletion.number() + 1,
                        Deletion.State.RESTORING,
                        nowMs,
                        topic.withEpoch(logs.epochOf(topic)))
                    .write(store))
        .thenCompose(
            stored ->
                store
                    .list(topic.prefix(), "", 1)
                    .thenApply(
                        left -> {
                          // A purge that has ended meanwhile has made the number free again.
                          if (left.isEmpty() || stored.state() != Deletion.State.RESTORING) {
                            throw refusal("the grace time of " + topic.name() + " has just ended");
                          }
                          return stored.topic();
                        }));
  }

  private CreatableTopic creation(SavedTopic topic, int epoch, int brokers) {
    if (topic.replicas() < 0) {
      out.accept(
          "The configs of %s are unknown. It gets %s, and the partitions that have records"
              .formatted(topic.name(), topic.configs()));
    }
    return new RestoredTopic(topic.id(), epoch)
        .addTo(
            new CreatableTopic()
                .name(topic.name())
                .numPartitions(topic.partitions())
                .replicationFactor((short) topic.replicasOn(brokers, out))
                .configs(
                    topic.configs().entrySet().stream()
                        .filter(it -> !ClusterState.isReserved(it.getKey()))
                        .map(
                            it -> new CreatableTopicConfig().name(it.getKey()).value(it.getValue()))
                        .toList()));
  }
}
