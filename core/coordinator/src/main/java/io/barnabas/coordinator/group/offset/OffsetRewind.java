package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.group.GroupRecordTypes;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.HeapAccount;
import io.barnabas.coordinator.runtime.RecordTypes;
import io.barnabas.coordinator.runtime.Rewind;
import io.barnabas.coordinator.runtime.UndoLog;
import io.barnabas.protocol.coordinator.LegacyOffsetCommitKey;
import io.barnabas.protocol.coordinator.LegacyOffsetCommitValue;
import io.barnabas.protocol.coordinator.OffsetCommitKey;
import io.barnabas.protocol.coordinator.OffsetCommitValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongBiFunction;

/**
 * Rewinds committed offsets to the restored log end offsets. Otherwise groups would skip the next
 * records.
 */
public final class OffsetRewind implements Rewind {
  private static final int BATCH_BYTES = 128 << 10;
  private static final int RECORD_BYTES = 80;

  private final ToLongBiFunction<String, Integer> ends;

  private final CommittedOffsets offsets = new CommittedOffsets(new UndoLog(), new HeapAccount());
  private final OffsetReplay replay =
      new OffsetReplay(offsets, new PendingOffsets(new UndoLog(), new HeapAccount()));

  /**
   * @param ends the end offset by topic and partition; 0 for a partition that is not restored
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
      replay.replay(key, (OffsetCommitValue) record.value(), producerId);
    } else if (record.key() instanceof LegacyOffsetCommitKey key) {
      replay.replay(key, (LegacyOffsetCommitValue) record.value(), producerId);
    }
  }

  @Override
  public void replayTransactionEnd(long producerId, boolean committed) {
    replay.replayTransactionEnd(producerId, committed);
  }

  @Override
  public List<CoordinatorRecord> corrections() {
    return rewound(offsets, ends, Long.MAX_VALUE);
  }

  /**
   * A rewound offset no longer counts as copied by a mirror link, so it is kept even if the source
   * has no offset.
   */
  private static CommittedOffset at(long end, CommittedOffset old) {
    long expiryMs = old.hasExpiry() ? old.expireTimestampMs() : CommittedOffset.NO_EXPIRY;
    return new CommittedOffset(
        end, -1, old.metadata(), old.commitTimestampMs(), expiryMs, old.topicId());
  }

  /** Returns the next batch of corrections for a running coordinator. */
  static List<CoordinatorRecord> batchOf(
      CommittedOffsets offsets, ToLongBiFunction<String, Integer> ends) {
    return rewound(offsets, ends, BATCH_BYTES);
  }

  private static List<CoordinatorRecord> rewound(
      CommittedOffsets offsets, ToLongBiFunction<String, Integer> ends, long maxBytes) {
    List<CoordinatorRecord> records = new ArrayList<>();
    long bytes = 0;
    for (String groupId : offsets.groupIds()) {
      for (GroupOffsets.OfTopic topic : Objects.requireNonNull(offsets.find(groupId)).topics()) {
        PartitionOffsets partitions = topic.partitions();
        for (int place = 0; place < partitions.size() && bytes < maxBytes; place++) {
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
