package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.group.GroupRecordTypes;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.RecordTypes;
import io.barnabas.coordinator.runtime.Rewind;
import io.barnabas.environment.Internal;
import io.barnabas.protocol.coordinator.LegacyOffsetCommitKey;
import io.barnabas.protocol.coordinator.LegacyOffsetCommitValue;
import io.barnabas.protocol.coordinator.OffsetCommitKey;
import io.barnabas.protocol.coordinator.OffsetCommitValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/** Moves committed offsets back to the restored ends, or groups would skip the next records. */
@Internal
public final class OffsetRewind implements Rewind {
  private static final int BATCH_BYTES = 128 << 10;
  private static final int RECORD_BYTES = 80;

  private final ToLongBiFunction<String, Integer> ends;
  private final Map<OffsetPlace, CommittedOffset> offsets = new LinkedHashMap<>();
  private final Map<Long, Map<OffsetPlace, CommittedOffset>> pending = new HashMap<>();

  /**
   * @param ends by topic and partition; 0 for one that is not restored
   */
  public OffsetRewind(ToLongBiFunction<String, Integer> ends) {
    this.ends = ends;
  }

  @Override
  public RecordTypes types() {
    return new GroupRecordTypes();
  }

  @Override
  public void replay(CoordinatorRecord record, long producerId) {
    if (record.key() instanceof OffsetCommitKey key) {
      replay(
          new OffsetPlace(key.group(), key.topic(), key.partition()),
          record.value() instanceof OffsetCommitValue value ? CommittedOffset.of(value) : null,
          producerId);
    } else if (record.key() instanceof LegacyOffsetCommitKey key) {
      replay(
          new OffsetPlace(key.group(), key.topic(), key.partition()),
          record.value() instanceof LegacyOffsetCommitValue value
              ? CommittedOffset.of(value)
              : null,
          producerId);
    }
  }

  private void replay(OffsetPlace place, @Nullable CommittedOffset offset, long producerId) {
    if (offset != null && producerId >= 0) {
      pending.computeIfAbsent(producerId, _ -> new LinkedHashMap<>()).put(place, offset);
    } else {
      pending.values().forEach(it -> it.remove(place));
      offsets.compute(place, (_, _) -> offset);
    }
  }

  @Override
  public void replayTransactionEnd(long producerId, boolean committed) {
    Map<OffsetPlace, CommittedOffset> ended = pending.remove(producerId);
    if (committed && ended != null) {
      offsets.putAll(ended);
    }
  }

  @Override
  public List<CoordinatorRecord> corrections() {
    List<CoordinatorRecord> records = new ArrayList<>();
    offsets.forEach(
        (place, old) -> {
          long end = ends.applyAsLong(place.topic(), place.partition());
          if (old.offset() > end) {
            records.add(
                OffsetRecords.commit(
                    place.groupId(), place.topic(), place.partition(), at(end, old)));
          }
        });
    return records;
  }

  private static CommittedOffset at(long end, CommittedOffset old) {
    return new CommittedOffset(
        end, -1, old.metadata(), old.commitTimestampMs(), old.expireTimestampMs(), old.topicId());
  }

  /** The first corrections of a running coordinator. */
  static List<CoordinatorRecord> batchOf(
      CommittedOffsets offsets, ToLongBiFunction<String, Integer> ends) {
    List<CoordinatorRecord> records = new ArrayList<>();
    long bytes = 0;
    for (String groupId : offsets.groupIds()) {
      for (GroupOffsets.OfTopic topic : Objects.requireNonNull(offsets.find(groupId)).topics()) {
        PartitionOffsets partitions = topic.partitions();
        for (int place = 0; place < partitions.size() && bytes < BATCH_BYTES; place++) {
          int partition = partitions.partitionAt(place);
          long end = ends.applyAsLong(topic.topic(), partition);
          CommittedOffset old = partitions.offsetAt(place);
          if (old.offset() > end) {
            records.add(OffsetRecords.commit(groupId, topic.topic(), partition, at(end, old)));
            bytes +=
                RECORD_BYTES + groupId.length() + topic.topic().length() + old.metadata().length();
          }
        }
      }
    }
    return records;
  }
}
