package io.barnabas.broker.member;

import io.barnabas.broker.cluster.PublishedImage;
import io.barnabas.broker.partition.PartitionPlace;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.peer.ImageBrokers;
import io.barnabas.broker.storage.LogDirs;
import io.barnabas.broker.storage.OffsetCheckpoints;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.log.DataLoss;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.controller.ImageListener;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicDelta;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.image.UncleanElections;
import io.barnabas.replication.ReplicaTerms;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the shards what a new image means to their partitions, and only then shows the image to the
 * handlers: whoever learns of a partition from it finds the partition there. To be used on the
 * controller's shard.
 */
final class PartitionUpdates implements ImageListener {
  private static final Logger log = LoggerFactory.getLogger(PartitionUpdates.class);
  private static final Backoff RETRY = Backoff.fixed(1_000);

  private final Tasks tasks;
  private final int nodeId;
  private final LongUnaryOperator ownEpoch;
  private final TopicSettings settings;
  private final LogDirs logDirs;
  private final OffsetCheckpoints checkpoints;
  private final Partitions partitions;
  private final PublishedImage published;

  /** Replicated partitions that name this broker as their leader by another run. */
  private final Set<TopicPartition> inherited = new LinkedHashSet<>();

  private @Nullable BrokerRegistration previousRun;
  private boolean hasEnteredService;

  PartitionUpdates(
      Tasks tasks,
      ImageBrokers brokers,
      TopicSettings settings,
      LogDirs logDirs,
      OffsetCheckpoints checkpoints,
      Partitions partitions,
      PublishedImage published) {
    this.tasks = tasks;
    this.nodeId = brokers.self();
    this.ownEpoch = brokers.ownEpoch();
    this.settings = settings;
    this.logDirs = logDirs;
    this.checkpoints = checkpoints;
    this.partitions = partitions;
    this.published = published;
  }

  @Override
  public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
    BrokerRegistration self = after.brokers().get(nodeId);
    boolean isAnotherRun = self != null && isAnotherRun(self);
    boolean isReplaced = hasEnteredService && isAnotherRun;
    hasEnteredService =
        !isAnotherRun && (hasEnteredService || (self != null && self.isInService()));
    Defects.guardEach(delta.topics().deleted(), this::delete);
    Defects.guardEach(delta.topics().changed(), changed -> update(before, after, changed));
    reconfigure(after, isReplaced ? Set.of(ConfigResource.ALL_BROKERS) : delta.configs().changed());
    if (hasEnteredService) {
      for (TopicPartition name : List.copyOf(inherited)) {
        apply(
            after,
            Objects.requireNonNull(after.topics().find(name.topic())),
            name.partition(),
            null);
      }
    }
    published.publish(after);
  }

  /** The previous one, or a second process with this id. */
  private boolean isAnotherRun(BrokerRegistration holder) {
    return holder.epoch() != ownEpoch.applyAsLong(holder.epoch())
        || (previousRun != null && holder.epoch() == previousRun.epoch());
  }

  /** Begins to host all partitions of an image that was loaded at the start. */
  void hostAll(ClusterImage image) {
    previousRun = image.brokers().get(nodeId);
    List<TopicPartition> lost = new ArrayList<>();
    for (TopicImage topic : image.topics().all()) {
      for (int partition : ownPartitions(topic)) {
        TopicPartition name = new TopicPartition(topic.name(), partition);
        Optional<String> offline = logDirs.whyOffline(name);
        if (offline.isPresent() && !canFetchAgain(name, topic.partitions().get(partition))) {
          partitions.order(name, shard -> shard.hostLost(name, offline.get()));
          lost.add(name);
        } else {
          host(image, topic, partition, true);
        }
      }
    }
    partitions.offline().lose(lost);
    published.publish(image);
  }

  /** Hosts partitions that have waited for a log directory since the start. */
  void resume(Predicate<TopicPartition> isReady) {
    ClusterImage image = published.get();
    for (TopicPartition name : partitions.offline().regain(isReady)) {
      host(
          image, Objects.requireNonNull(image.topics().find(name.topic())), name.partition(), true);
    }
  }

  /** A replica that is missing from a directory that works need not wait for one that does not. */
  private boolean canFetchAgain(TopicPartition name, PartitionImage partition) {
    return !logDirs.has(name)
        && partition.replicas().size() > 1
        && logDirs.directoryIds().contains(partition.replicaSet().directoryOf(nodeId));
  }

  /** The numbers of the partitions of which this broker has a replica. */
  private List<Integer> ownPartitions(@Nullable TopicImage topic) {
    return topic == null
        ? List.of()
        : IntStream.range(0, topic.partitions().size())
            .filter(partition -> topic.partitions().get(partition).replicas().contains(nodeId))
            .boxed()
            .toList();
  }

  private void update(ClusterImage before, ClusterImage after, TopicDelta changed) {
    TopicImage topic = after.topics().find(changed.id());
    if (topic == null) {
      return;
    }
    TopicImage old = before.topics().find(changed.id());
    for (int partition : changed.changedPartitions()) {
      PartitionImage known = old == null ? null : old.partition(partition);
      boolean wasHere = known != null && known.replicas().contains(nodeId);
      boolean isHere = topic.partitions().get(partition).replicas().contains(nodeId);
      if (isHere && wasHere) {
        apply(after, topic, partition, known);
      } else if (isHere) {
        host(after, topic, partition, false);
      } else if (wasHere) {
        delete(new TopicPartition(topic.name(), partition));
      }
    }
  }

  private void apply(
      ClusterImage image, TopicImage topic, int partition, @Nullable PartitionImage before) {
    TopicPartition name = new TopicPartition(topic.name(), partition);
    ReplicaTerms terms = terms(image, topic, partition, before);
    partitions.order(name, shard -> shard.apply(name, terms));
  }

  private void host(ClusterImage image, TopicImage topic, int partition, boolean isStart) {
    TopicPartition name = new TopicPartition(topic.name(), partition);
    ReplicaTerms terms = terms(image, topic, partition, null);
    boolean isNew = !logDirs.has(name);
    if (isNew && topic.partitions().get(partition).replicas().size() == 1) {
      logDirs.avoidStandIns(name);
    }
    PartitionPlace found = logDirs.place(name, topic.id());
    PartitionPlace place = isStart ? found.with(lossOf(found.identity(), isNew)) : found;
    if (isNew && checkpoints.mention(place.identity())) {
      partitions.order(name, shard -> shard.expect(place, terms));
      openWhenPurged(place.identity());
    } else {
      partitions.order(name, shard -> shard.host(place, terms));
    }
  }

  /** A folder is also missing where the partition came while this broker was away. */
  private DataLoss lossOf(LogIdentity identity, boolean isMissing) {
    DataLoss loss = logDirs.losses().of(identity.directory());
    if (!isMissing) {
      return loss;
    }
    String reason = identity.folder() + " is missing";
    if (checkpoints.hadRecords(identity)) {
      log.error("Replica of {} has lost records: {}", identity.topicPartition(), reason);
      return DataLoss.likely(reason);
    }
    return loss.or(DataLoss.possible(reason));
  }

  /** Tries until it works: the disk that keeps it from working keeps the partition from working. */
  private void openWhenPurged(LogIdentity identity) {
    TopicPartition name = identity.topicPartition();
    Stages.runAfter(
        tasks.retry("checkpoint purge", RETRY, () -> purge(identity)),
        () -> partitions.order(name, shard -> shard.open(identity)));
  }

  private CompletionStage<?> purge(LogIdentity identity) {
    CompletionStage<?> purged = checkpoints.purge(identity);
    Stages.onFailure(
        purged,
        cause ->
            log.warn(
                "Partition {} waits for its checkpoints: {}",
                identity.topicPartition(),
                cause.toString()));
    return purged;
  }

  /**
   * Followers may have records that the previous run never synced. So nothing may be appended in
   * its leader epoch, not even by a coordinator; the registration ends that epoch.
   */
  private ReplicaTerms terms(
      ClusterImage image, TopicImage topic, int partition, @Nullable PartitionImage before) {
    PartitionImage state = topic.partitions().get(partition);
    ReplicaTerms terms =
        settings
            .announce(image, topic)
            .on(
                partition,
                state,
                before,
                nodeId,
                UncleanElections.highestEpoch(image, topic.name()));
    TopicPartition name = new TopicPartition(topic.name(), partition);
    if (!hasEnteredService && state.leader() == nodeId && state.replicas().size() > 1) {
      inherited.add(name);
      return terms.withoutLeader();
    }
    inherited.remove(name);
    return terms;
  }

  private void delete(TopicImage topic) {
    ownPartitions(topic).forEach(partition -> delete(new TopicPartition(topic.name(), partition)));
  }

  private void delete(TopicPartition name) {
    inherited.remove(name);
    logDirs.forget(name);
    checkpoints.unannounce(name);
    partitions.offline().forget(name);
    partitions.order(name, shard -> shard.delete(name));
  }

  private void reconfigure(ClusterImage image, Set<ConfigResource> changed) {
    if (changed.stream().anyMatch(resource -> resource.type() == ConfigResource.Type.BROKER)) {
      image.topics().all().forEach(topic -> reconfigure(image, topic));
      return;
    }
    changed.stream()
        .filter(resource -> resource.type() == ConfigResource.Type.TOPIC)
        .map(ConfigResource::name)
        .sorted()
        .map(image.topics()::find)
        .filter(Objects::nonNull)
        .forEach(topic -> reconfigure(image, topic));
  }

  private void reconfigure(ClusterImage image, TopicImage topic) {
    ownPartitions(topic).forEach(partition -> apply(image, topic, partition, null));
  }
}
