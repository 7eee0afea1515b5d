package io.barnabas.coordinator.share.state;

import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.protocol.coordinator.ShareSnapshotKey;
import io.barnabas.protocol.coordinator.ShareSnapshotValue;
import io.barnabas.protocol.coordinator.ShareUpdateKey;
import io.barnabas.protocol.coordinator.ShareUpdateValue;
import io.barnabas.protocol.primitive.TaggedFields;
import java.util.List;

/**
 * A share partition's last snapshot with later updates applied. Also builds its records in Kafka's
 * format.
 *
 * @param snapshotOffset the snapshot's log offset; earlier records are not needed
 * @param updates the number of updates since the snapshot
 * @param firstOffset in a mirror topic, the start offset that was last set; otherwise -1
 */
record StoredState(
    ShareState state,
    int snapshotEpoch,
    long createdMs,
    long snapshotMs,
    long snapshotOffset,
    int updates,
    long firstOffset) {
  /**
   * The snapshot's tagged field for {@link #firstOffset}, far above any tag that Kafka will assign.
   */
  private static final int FIRST_OFFSET_TAG = 10_000;

  static StoredState of(ShareSnapshotValue value, long offset) {
    List<StateBatch> batches = value.stateBatches().stream().map(StoredState::batchOf).toList();
    var progress = new ShareProgress(value.startOffset(), value.deliveryCompleteCount(), batches);
    return new StoredState(
        new ShareState(value.stateEpoch(), value.leaderEpoch(), progress),
        value.snapshotEpoch(),
        value.createTimestamp(),
        value.writeTimestamp(),
        offset,
        0,
        TaggedFields.findLong(value.unknownTaggedFields(), FIRST_OFFSET_TAG).orElse(-1L));
  }

  /**
   * Returns a placeholder for replaying updates whose snapshot was pruned. A later snapshot or
   * tombstone replaces it.
   */
  static StoredState missingAt(long offset) {
    return new StoredState(new ShareState(0, 0, ShareProgress.from(-1)), 0, 0, 0, offset, 0, -1);
  }

  StoredState after(ShareUpdateValue value) {
    List<StateBatch> batches = value.stateBatches().stream().map(StoredState::batchOf).toList();
    var update = new ShareProgress(value.startOffset(), value.deliveryCompleteCount(), batches);
    int leaderEpoch = value.leaderEpoch() == -1 ? state.leaderEpoch() : value.leaderEpoch();
    return new StoredState(
        new ShareState(state.stateEpoch(), leaderEpoch, state.progress().after(update)),
        snapshotEpoch,
        createdMs,
        snapshotMs,
        snapshotOffset,
        updates + 1,
        firstOffset);
  }

  static CoordinatorRecord snapshot(
      SharePartitionKey key,
      ShareState state,
      int snapshotEpoch,
      long createdMs,
      long nowMs,
      long firstOffset) {
    ShareProgress progress = state.progress();
    var tag = TaggedFields.ofLong(FIRST_OFFSET_TAG, firstOffset);
    return CoordinatorRecord.of(
        snapshotKey(key),
        new ShareSnapshotValue()
            .snapshotEpoch(snapshotEpoch)
            .stateEpoch(state.stateEpoch())
            .leaderEpoch(state.leaderEpoch())
            .startOffset(progress.startOffset())
            .deliveryCompleteCount(progress.deliveryCompleteCount())
            .createTimestamp(createdMs)
            .writeTimestamp(nowMs)
            .unknownTaggedFields(firstOffset < 0 ? List.of() : List.of(tag))
            .stateBatches(progress.batches().stream().map(StoredState::inSnapshot).toList()));
  }

  CoordinatorRecord nextSnapshot(SharePartitionKey key, ShareState next, long nowMs) {
    return snapshot(key, next, snapshotEpoch + 1, createdMs, nowMs, firstOffset);
  }

  CoordinatorRecord update(SharePartitionKey key, int leaderEpoch, ShareProgress update) {
    return CoordinatorRecord.of(
        new ShareUpdateKey()
            .groupId(key.groupId())
            .topicId(key.topicId())
            .partition(key.partition()),
        new ShareUpdateValue()
            .snapshotEpoch(snapshotEpoch)
            .leaderEpoch(leaderEpoch)
            .startOffset(update.startOffset())
            .deliveryCompleteCount(update.deliveryCompleteCount())
            .stateBatches(update.batches().stream().map(StoredState::inUpdate).toList()));
  }

  static CoordinatorRecord tombstone(SharePartitionKey key) {
    return CoordinatorRecord.tombstone(snapshotKey(key));
  }

  private static ShareSnapshotKey snapshotKey(SharePartitionKey key) {
    return new ShareSnapshotKey()
        .groupId(key.groupId())
        .topicId(key.topicId())
        .partition(key.partition());
  }

  private static StateBatch batchOf(ShareSnapshotValue.StateBatch it) {
    return StateBatch.of(
        it.firstOffset(),
        it.lastOffset(),
        it.deliveryState(),
        it.deliveryCount(),
        it.unknownTaggedFields());
  }

  private static StateBatch batchOf(ShareUpdateValue.StateBatch it) {
    return StateBatch.of(
        it.firstOffset(),
        it.lastOffset(),
        it.deliveryState(),
        it.deliveryCount(),
        it.unknownTaggedFields());
  }

  private static ShareSnapshotValue.StateBatch inSnapshot(StateBatch it) {
    return new ShareSnapshotValue.StateBatch()
        .firstOffset(it.firstOffset())
        .lastOffset(it.lastOffset())
        .deliveryState(it.state())
        .deliveryCount(it.deliveryCount())
        .unknownTaggedFields(it.taggedFields());
  }

  private static ShareUpdateValue.StateBatch inUpdate(StateBatch it) {
    return new ShareUpdateValue.StateBatch()
        .firstOffset(it.firstOffset())
        .lastOffset(it.lastOffset())
        .deliveryState(it.state())
        .deliveryCount(it.deliveryCount())
        .unknownTaggedFields(it.taggedFields());
  }
}
