package io.barnabas.broker.share;

import static io.barnabas.coordinator.share.delivery.ShareCounters.Event.ACCEPTED;
import static io.barnabas.coordinator.share.delivery.ShareCounters.Event.DEAD_LETTER_FAILURE;
import static io.barnabas.coordinator.share.delivery.ShareCounters.Event.DEAD_LETTER_REQUEST;
import static io.barnabas.coordinator.share.delivery.ShareCounters.Event.DEAD_LETTER_WRITTEN;
import static io.barnabas.coordinator.share.delivery.ShareCounters.Event.GIVEN_UP;
import static io.barnabas.coordinator.share.delivery.ShareCounters.Event.LOCK_EXPIRED;
import static io.barnabas.coordinator.share.delivery.ShareCounters.Event.REDELIVERED;
import static io.barnabas.coordinator.share.delivery.ShareCounters.Event.REJECTED;
import static io.barnabas.coordinator.share.delivery.ShareCounters.Event.RELEASED;
import static io.barnabas.coordinator.share.delivery.ShareCounters.Event.RENEWED;

import io.barnabas.broker.partition.PartitionListener;
import io.barnabas.coordinator.share.delivery.ShareCounters;
import io.barnabas.coordinator.share.delivery.ShareCounts;
import io.barnabas.coordinator.share.delivery.SharePartition;
import io.barnabas.coordinator.share.delivery.ShareWorld;
import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.coordinator.share.state.ShareProgress;
import io.barnabas.coordinator.share.state.StateBatch;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.observability.status.ShareActivity;
import io.barnabas.observability.status.SharePartitionFigures;
import io.barnabas.observability.status.ShareRecord;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.PartitionLeader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Caches the share partitions of the partitions that one shard leads. Confined to that shard. */
final class SharePartitionCache implements PartitionListener {
  /** A share partition that is unused between two sweeps is closed. Its state is already stored. */
  private static final long SWEEP_INTERVAL_MS = 60_000;

  /**
   * Waiting fetches are polled, because no event signals changed group configs or freed lock
   * memory.
   */
  private static final long RECHECK_INTERVAL_MS = 500;

  private final ShareWorld world;
  private final ReadMemory readMemory;
  private final Map<TopicPartition, Map<String, SharePartition>> open = new LinkedHashMap<>();
  private final Set<SharePartition> used = new HashSet<>();
  private final Map<Long, ShareWaits> waits = new HashMap<>();
  private final Task sweeper;
  private final Task rechecker;

  SharePartitionCache(ShareWorld world, ReadMemory readMemory) {
    this.world = world;
    this.readMemory = readMemory;
    Tasks tasks = new Tasks(world.shard());
    sweeper = tasks.timer("idle share partitions", this::sweep);
    rechecker = tasks.timer("waiting share fetches", this::recheck);
  }

  ShareWorld world() {
    return world;
  }

  ReadMemory readMemory() {
    return readMemory;
  }

  /** Returns the waits of this shard's connections, by connection id. */
  Map<Long, ShareWaits> waits() {
    return waits;
  }

  @Nullable SharePartition find(TopicPartition partition, String groupId) {
    SharePartition found = open.getOrDefault(partition, Map.of()).get(groupId);
    if (found != null) {
      used.add(found);
    }
    return found;
  }

  /** Returns the share partition, loading it if absent. */
  SharePartition open(PartitionLeader leader, SharePartitionKey key) {
    TopicPartition partition = leader.log().topicPartition();
    if (!key.topicId().equals(leader.log().identity().topicId())) {
      throw new RefusedException(
          ErrorCode.UNKNOWN_TOPIC_ID, partition + " has a different topic id");
    }
    SharePartition found = find(partition, key.groupId());
    if (found != null) {
      return found;
    }
    LeaderShareLog log = new LeaderShareLog(world.shard(), leader, readMemory);
    SharePartition opened =
        new SharePartition(world, key, log, () -> remove(partition, key.groupId()));
    open.computeIfAbsent(partition, _ -> new LinkedHashMap<>()).put(key.groupId(), opened);
    used.add(opened);
    sweeper.runWithin(SWEEP_INTERVAL_MS);
    rechecker.runWithin(RECHECK_INTERVAL_MS);
    return opened;
  }

  private void remove(TopicPartition partition, String groupId) {
    open.computeIfPresent(
        partition,
        (_, groups) -> {
          used.remove(groups.remove(groupId));
          return groups.isEmpty() ? null : groups;
        });
  }

  @Override
  public void onEnded(TopicPartition partition) {
    var why =
        new RefusedException(
            ErrorCode.NOT_LEADER_OR_FOLLOWER, partition + " is no longer led by this broker");
    List.copyOf(open.getOrDefault(partition, Map.of()).values()).forEach(it -> it.close(why));
  }

  private void recheck() {
    open.values().forEach(groups -> groups.values().forEach(SharePartition::wake));
    rechecker.runIn(open.isEmpty() ? Task.IDLE : RECHECK_INTERVAL_MS);
  }

  private void sweep() {
    var why =
        new RefusedException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "The share partition was idle");
    open.values().stream()
        .flatMap(groups -> groups.values().stream())
        .filter(it -> !used.contains(it) && it.isIdle())
        .toList()
        .forEach(it -> it.close(why));
    used.clear();
    sweeper.runIn(open.isEmpty() ? Task.IDLE : SWEEP_INTERVAL_MS);
  }

  /**
   * Looks up a record's delivery state. Only locks are read from memory, and all else from the
   * coordinator: loading the share partition would fix its start offset, and a loaded partition may
   * predate an offset reset.
   */
  CompletionStage<ShareRecord> record(PartitionLeader leader, SharePartitionKey key, long offset) {
    SharePartition found = find(leader.log().topicPartition(), key.groupId());
    int locked = found == null ? 0 : found.lockedDeliveries(offset);
    return locked > 0
        ? CompletableFuture.completedStage(new ShareRecord(ShareRecord.State.ACQUIRED, locked))
        : world
            .store()
            .read(key, leader.leaderEpoch())
            .thenApply(it -> recordIn(it.progress(), offset));
  }

  private static ShareRecord recordIn(ShareProgress stored, long offset) {
    if (offset < stored.startOffset()) {
      return ShareRecord.FINISHED;
    }
    return stored.batches().stream()
        .filter(it -> it.firstOffset() <= offset && offset <= it.lastOffset())
        .findFirst()
        .map(SharePartitionCache::recordOf)
        .orElse(new ShareRecord(ShareRecord.State.AVAILABLE, 0));
  }

  /** The maximum delivery count marks finished records that were merged into one batch. */
  private static ShareRecord recordOf(StateBatch batch) {
    ShareRecord.State state =
        switch (batch.state()) {
          case StateBatch.AVAILABLE -> ShareRecord.State.AVAILABLE;
          case StateBatch.ACKNOWLEDGED -> ShareRecord.State.ACKNOWLEDGED;
          case StateBatch.ARCHIVING -> ShareRecord.State.ARCHIVING;
          case StateBatch.ARCHIVED -> ShareRecord.State.ARCHIVED;
          default -> ShareRecord.State.UNKNOWN;
        };
    return state == ShareRecord.State.ARCHIVED && batch.deliveryCount() >= Byte.MAX_VALUE
        ? ShareRecord.FINISHED
        : new ShareRecord(state, batch.deliveryCount());
  }

  List<SharePartitionFigures> figures() {
    List<SharePartitionFigures> all = new ArrayList<>();
    open.forEach(
        (partition, groups) ->
            groups.forEach(
                (groupId, it) ->
                    it.counts()
                        .ifPresent(
                            counts ->
                                all.add(figuresOf(groupId, partition, counts, it.counters())))));
    return all;
  }

  private static SharePartitionFigures figuresOf(
      String groupId, TopicPartition partition, ShareCounts counts, ShareCounters counters) {
    return new SharePartitionFigures(
        groupId,
        partition.topic(),
        partition.partition(),
        counts.waiting(),
        counts.inFlight(),
        counts.retrying(),
        counts.archiving(),
        counts.isBlocked(),
        activityOf(counters));
  }

  static ShareActivity activityOf(ShareCounters counters) {
    return new ShareActivity(
        counters.get(ACCEPTED),
        counters.get(RELEASED),
        counters.get(REJECTED),
        counters.get(RENEWED),
        counters.get(LOCK_EXPIRED),
        counters.get(REDELIVERED),
        counters.get(GIVEN_UP),
        counters.get(DEAD_LETTER_WRITTEN),
        counters.get(DEAD_LETTER_REQUEST),
        counters.get(DEAD_LETTER_FAILURE));
  }
}
