package io.barnabas.coordinator.share.state;

import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.RecordTypes;
import io.barnabas.coordinator.runtime.Rewind;
import io.barnabas.protocol.coordinator.ShareSnapshotKey;
import io.barnabas.protocol.coordinator.ShareSnapshotValue;
import io.barnabas.protocol.coordinator.ShareUpdateKey;
import io.barnabas.protocol.coordinator.ShareUpdateValue;
import io.barnabas.protocol.primitive.Uuid;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongBiFunction;
import java.util.stream.Stream;

/**
 * Drops share state beyond the restored log end offsets. Otherwise share groups would skip the next
 * records.
 */
public final class ShareRewind implements Rewind {
  private final ToLongBiFunction<Uuid, Integer> ends;
  private final Map<SharePartitionKey, StoredState> states = new LinkedHashMap<>();

  /**
   * @param ends the end offset by topic and partition; 0 for a partition that is not restored
   */
  public ShareRewind(ToLongBiFunction<Uuid, Integer> ends) {
    this.ends = ends;
  }

  @Override
  public RecordTypes types() {
    return ShareCoordinator.RECORD_TYPES;
  }

  @Override
  public void replay(CoordinatorRecord record, long producerId) {
    if (record.key() instanceof ShareSnapshotKey it) {
      states.compute(
          new SharePartitionKey(it.groupId(), it.topicId(), it.partition()),
          (_, _) ->
              record.value() instanceof ShareSnapshotValue value ? StoredState.of(value, 0) : null);
    } else if (record.key() instanceof ShareUpdateKey it
        && record.value() instanceof ShareUpdateValue update) {
      states.computeIfPresent(
          new SharePartitionKey(it.groupId(), it.topicId(), it.partition()),
          (_, before) -> before.after(update));
    }
  }

  @Override
  public List<CoordinatorRecord> corrections() {
    return states.entrySet().stream()
        .flatMap(it -> correction(it.getKey(), it.getValue(), ends))
        .toList();
  }

  static Stream<CoordinatorRecord> correction(
      SharePartitionKey key, StoredState stored, ToLongBiFunction<Uuid, Integer> ends) {
    ShareState old = stored.state();
    long end = ends.applyAsLong(key.topicId(), key.partition());
    if (old.progress().startOffset() <= end
        && old.progress().batches().stream().allMatch(it -> it.lastOffset() < end)) {
      return Stream.empty();
    }
    var next = new ShareState(old.stateEpoch(), old.leaderEpoch(), below(end, old.progress()));
    return Stream.of(stored.nextSnapshot(key, next, stored.snapshotMs()));
  }

  private static ShareProgress below(long end, ShareProgress progress) {
    List<StateBatch> kept =
        progress.batches().stream()
            .filter(it -> it.firstOffset() < end)
            .map(it -> it.between(it.firstOffset(), Math.min(it.lastOffset(), end - 1)))
            .toList();
    long complete =
        kept.stream()
            .filter(
                it -> it.state() == StateBatch.ACKNOWLEDGED || it.state() == StateBatch.ARCHIVED)
            .mapToLong(it -> it.lastOffset() - it.firstOffset() + 1)
            .sum();
    return new ShareProgress(Math.min(progress.startOffset(), end), (int) complete, kept);
  }
}
