package io.barnabas.simulator.cluster;

import io.barnabas.backup.RestorePoint;
import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.coordinator.group.GroupRecordTypes;
import io.barnabas.coordinator.runtime.RecordCodec;
import io.barnabas.protocol.coordinator.OffsetCommitKey;
import io.barnabas.protocol.coordinator.OffsetCommitValue;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.simulated.SimulatedObjectStore;
import io.barnabas.simulator.SavedState;
import io.barnabas.simulator.Violation;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The content of a restore point, read independently of the product's restore code.
 *
 * @param needed the restore point's own object and all objects that it references
 */
record PointContent(
    RestorePoint point, Map<SavedLog.Key, StoredLog> logs, Map<String, ByteBuffer> needed) {
  static PointContent read(SimulatedObjectStore bucket, RestorePoint.Name name) {
    ByteBuffer bytes = bucket.content(name.key()).orElseThrow();
    RestorePoint point = RestorePoint.decode(name, bytes.duplicate());
    var content = new PointContent(point, new LinkedHashMap<>(), new HashMap<>());
    content.needed.put(name.key(), bytes);
    String metadata =
        "metadata/%020d-%020d-%016x"
            .formatted(name.generation(), point.metadata().number(), point.metadata().id());
    content.needed.put(
        metadata,
        bucket.content(metadata).orElseThrow(() -> new Violation(content + " lacks " + metadata)));
    point.logs().forEach((key, saved) -> content.read(bucket, key, saved));
    return content;
  }

  private void read(SimulatedObjectStore bucket, SavedLog.Key key, SavedLog saved) {
    String place = key + " in " + this;
    var objects =
        new SavedObjects(bucket, key.in(bucket.connect()), it -> new Violation(place + " " + it));
    objects.read(saved);
    needed.putAll(objects.needed());
    logs.put(
        key,
        new StoredLog(
            place,
            objects.batches().values().stream()
                .filter(it -> it.nextOffset() > saved.startOffset())
                .toList()));
  }

  RestorePoint.Name name() {
    return point.name();
  }

  boolean has(SimulatedPartition partition) {
    return logs.containsKey(partition.key());
  }

  SavedLog saved(SavedLog.Key key) {
    return Objects.requireNonNull(point.logs().get(key));
  }

  StoredLog log(SavedLog.Key key) {
    return Objects.requireNonNull(logs.get(key));
  }

  /** Returns the records that a {@code read_committed} consumer must get after a restore. */
  List<StoredLog.Stored> committed(SavedLog.Key key) {
    SavedLog saved = saved(key);
    return log(key).committed(saved.endOffset(), saved.committed()).stream()
        .filter(it -> it.offset() >= saved.startOffset())
        .toList();
  }

  SavedState state() {
    var state =
        new SavedState(toString(), name().isComplete(), new HashMap<>(), new LinkedHashMap<>());
    for (SavedLog.Key key : logs.keySet()) {
      var log =
          new SavedState.Log(saved(key).startOffset(), saved(key).endOffset(), new TreeMap<>());
      committed(key)
          .forEach(it -> log.records().put(it.offset(), new SavedState.Item(it.key(), it.value())));
      state.logs().put(key.toString(), log);
      if (key.topic().equals(InternalTopics.OFFSETS)) {
        committed(key).forEach(it -> replay(it, state));
      }
    }
    return state;
  }

  private static void replay(StoredLog.Stored stored, SavedState state) {
    var record = new RecordCodec(new GroupRecordTypes()).decode(stored.key(), stored.value());
    if (record.key() instanceof OffsetCommitKey key) {
      state
          .offsets()
          .compute(
              new SavedState.Bookmark(key.group(), key.topic(), key.partition()),
              (_, _) -> (OffsetCommitValue) record.value());
    }
  }

  @Override
  public String toString() {
    return (name().isComplete() ? "the complete point " : "the partial point ") + name().number();
  }
}
