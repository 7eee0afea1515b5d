package io.barnabas.broker.share;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.partition.PartitionListener;
import io.barnabas.coordinator.share.delivery.ShareWorld;
import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.coordinator.share.state.ShareState;
import io.barnabas.coordinator.share.state.StateBatch;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.replication.PartitionLeader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Loads a new leader's share partitions that have unwritten dead letters, because no member may
 * ever fetch from them. Coordinators cannot list these partitions, so each group with a dead-letter
 * topic is checked, one request at a time. Confined to one shard.
 */
final class HeldDeadLetters implements PartitionListener {
  private static final long PAUSE_MS = 100;

  private final SharePartitionCache shares;
  private final ShareWorld world;
  private final Supplier<ClusterImage> image;
  private final SequencedMap<TopicPartition, PartitionLeader> pending = new LinkedHashMap<>();
  private final Task task;
  private List<String> groups = List.of();
  private @Nullable Object groupsFrom;

  HeldDeadLetters(SharePartitionCache shares, Supplier<ClusterImage> image) {
    this.shares = shares;
    this.world = shares.world();
    this.image = image;
    task = new Tasks(world.shard()).loop("held dead letters", Backoff.fixed(PAUSE_MS), this::next);
  }

  @Override
  public void onLed(PartitionLeader leader) {
    TopicPartition partition = leader.log().topicPartition();
    if (leader.log().logEndOffset() == 0 || InternalTopics.contains(partition.topic())) {
      return;
    }
    pending.put(partition, leader);
    task.runWithin(PAUSE_MS);
  }

  @Override
  public void onEnded(TopicPartition partition) {
    pending.remove(partition);
  }

  private CompletionStage<Long> next() {
    if (pending.isEmpty() || groups().isEmpty()) {
      pending.clear();
      return CompletableFuture.completedStage(Task.IDLE);
    }
    PartitionLeader leader = pending.firstEntry().getValue();
    CompletionStage<Boolean> succeeded = CompletableFuture.completedStage(true);
    for (String group : groups()) {
      succeeded =
          succeeded.thenComposeAsync(
              soFar ->
                  check(leader, group).handle(outcome((_, failure) -> soFar && failure == null)),
              world.shard());
    }
    return succeeded.thenApply(all -> onChecked(leader, all));
  }

  /**
   * Moves a partition to the end of the queue if its check failed, as when its coordinator is
   * unavailable.
   */
  private long onChecked(PartitionLeader leader, boolean succeeded) {
    TopicPartition partition = leader.log().topicPartition();
    if (pending.remove(partition, leader) && !succeeded) {
      pending.put(partition, leader);
    }
    return succeeded ? 0 : PAUSE_MS;
  }

  /**
   * Returns the groups that have a dead-letter topic. Returns none if the share state topic does
   * not exist, because calling a coordinator would create it.
   */
  @SuppressWarnings("ReferenceEquality") // the map is replaced on change
  private List<String> groups() {
    ClusterImage current = image.get();
    if (current.topics().find(InternalTopics.SHARE_STATE) == null) {
      return List.of();
    }
    if (current.configs() != groupsFrom) {
      groupsFrom = current.configs();
      groups =
          current.configs().keySet().stream()
              .filter(it -> it.type() == ConfigResource.Type.GROUP)
              .map(ConfigResource::name)
              .filter(group -> world.settings().of(group, false).deadLetters() != null)
              .sorted()
              .toList();
    }
    return groups;
  }

  /**
   * Reads the summary first, because a full read causes a write at the coordinator and fails if
   * there is no state.
   */
  private CompletionStage<Void> check(PartitionLeader leader, String group) {
    var key =
        new SharePartitionKey(
            group, leader.log().identity().topicId(), leader.log().topicPartition().partition());
    return CompletableFuture.completedStage(key)
        .thenCompose(world.store()::readSummary)
        .thenCompose(
            summary ->
                summary.startOffset() < 0 || summary.startOffset() >= leader.log().logEndOffset()
                    ? CompletableFuture.completedStage(null)
                    : world
                        .store()
                        .read(key, leader.leaderEpoch())
                        .thenAccept(state -> openIfHolding(leader, key, state)));
  }

  private void openIfHolding(PartitionLeader leader, SharePartitionKey key, ShareState state) {
    if (leader.equals(pending.get(leader.log().topicPartition()))
        && state.progress().batches().stream().anyMatch(it -> it.state() == StateBatch.ARCHIVING)) {
      shares.open(leader, key);
    }
  }
}
