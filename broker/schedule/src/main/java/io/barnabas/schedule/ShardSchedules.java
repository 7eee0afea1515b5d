package io.barnabas.schedule;

import io.barnabas.broker.metrics.RecentSamples;
import io.barnabas.broker.partition.PartitionListener;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Timers;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.observability.metrics.Samples;
import io.barnabas.replication.PartitionLeader;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The schedule partitions that this broker leads on one shard. To be used on that shard. */
final class ShardSchedules implements PartitionListener {
  /**
   * After this time, a round is assumed to be waiting for a broker, and the next round may start.
   */
  private static final long TURN_MS = 1_000;

  private static final long PAUSE_MS = 20;

  /** The heap used by a full delivery round for its records, batches and requests. */
  private static final int ROUND_BYTES = 4 << 20;

  /** Created on first use, because the broker may not have its connections yet. */
  private @Nullable OtherBrokers forLookups;

  private final RecentSamples latenessMs;
  private final ScheduleContext context;
  private final Shard shard;
  private final Map<TopicPartition, PartitionLeader> leaders = new LinkedHashMap<>();
  private final Map<TopicPartition, PartitionSchedule> schedules = new LinkedHashMap<>();
  private final Map<String, Target> targets = new HashMap<>();
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private long freeTurns;
  private boolean isClosed;

  ShardSchedules(ScheduleContext context, Shard shard) {
    this.context = context;
    this.shard = shard;
    latenessMs = RecentSamples.ofValues(shard.clock().monotonicNs());
    freeTurns =
        Math.max(2, shard.budget().perShard(ResourceBudget.Share.DECOMPRESSION) / ROUND_BYTES);
  }

  @Override
  public void onLed(PartitionLeader leader) {
    TopicPartition name = leader.log().topicPartition();
    onEnded(name);
    if (!isClosed && !ScheduleSettings.targetIn(context.configsOf(name.topic())).isEmpty()) {
      leaders.put(name, leader);
      follow(name, leader);
    }
  }

  @Override
  public void onEnded(TopicPartition name) {
    leaders.remove(name);
    stop(name);
  }

  private void stop(TopicPartition name) {
    Optional.ofNullable(schedules.remove(name)).ifPresent(PartitionSchedule::close);
  }

  /**
   * Starts delivery, or stops it if the topic is a read-only mirror. Until a mirror is promoted,
   * the source cluster delivers the records.
   */
  private void follow(TopicPartition name, PartitionLeader leader) {
    if (MirrorTopic.isReadOnly(context.image().get(), name.topic())) {
      stop(name);
    } else {
      schedules.computeIfAbsent(name, _ -> new PartitionSchedule(context, shard, leader, this));
    }
  }

  void onImage(ClusterImage before, ClusterImage after) {
    targets.clear();
    if (forLookups != null) {
      forLookups.onImage(before, after);
    }
    leaders.forEach(this::follow);
    schedules.values().forEach(it -> it.onImage(before, after));
  }

  CompletionStage<Void> pause() {
    return Stages.after(shard, PAUSE_MS);
  }

  /** The connections that this shard's partitions share to look up ids. */
  OtherBrokers forLookups() {
    if (forLookups == null) {
      forLookups = context.connect(shard);
    }
    return forLookups;
  }

  /** Resolving a topic's configs is slow, so the result is kept until the next image. */
  Target targetOf(ClusterImage image, String name) {
    return targets.computeIfAbsent(
        name, _ -> Target.of(image, name, EffectiveConfig.ofTopic(context.config(), image, name)));
  }

  /**
   * Queues a delivery round. Concurrency is limited because all partitions may have records due at
   * the same time.
   */
  CompletionStage<Void> inTurn(Supplier<CompletionStage<Void>> round) {
    CompletableFuture<Void> result = new CompletableFuture<>();
    waiting.add(
        () -> {
          Timers.Timer timer = shard.timers().schedule(TURN_MS, this::endTurn);
          Stages.runAfter(
              result,
              () -> {
                if (timer.cancel()) {
                  shard.execute(this::endTurn);
                }
              });
          Stages.forward(Stages.attempt(round), result);
        });
    startNext();
    return result;
  }

  private void endTurn() {
    freeTurns++;
    startNext();
  }

  private void startNext() {
    if (freeTurns > 0 && !waiting.isEmpty()) {
      freeTurns--;
      waiting.remove().run();
    }
  }

  void onDelivered(long lateMs) {
    latenessMs.add(lateMs, shard.clock().monotonicNs());
  }

  Samples latenessMs() {
    return latenessMs.snapshot(shard.clock().monotonicNs());
  }

  Map<TopicPartition, PartitionSchedule> schedules() {
    return schedules;
  }

  void close() {
    isClosed = true;
    List.copyOf(leaders.keySet()).forEach(this::onEnded);
    if (forLookups != null) {
      forLookups.close();
    }
  }
}
