package io.barnabas.registry.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordHeader;
import io.barnabas.registry.store.SchemasPartition.Route;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Records that may be appended only if no other write came first.
 *
 * @param sequence the reader's next sequence number, taken before its state was read
 */
record Proposal(Route route, LogReader reader, int sequence, List<SchemaRecord> records) {
  /**
   * The header that lets a node distinguish its own batch from another node's batch with the same
   * sequence number.
   */
  static final String WRITE_ID = "barnabas.write.id";

  static ByteBuffer newWriteId() {
    return ByteBuffer.wrap(UUID.randomUUID().toString().getBytes(UTF_8));
  }

  ByteBuffer batch(ByteBuffer writeId) {
    List<SchemaRecord> all = new ArrayList<>(reader.state().unstoredIds());
    all.addAll(records);
    long nowMs = System.currentTimeMillis();
    RecordBatchBuilder batch =
        new RecordBatchBuilder().producer(RecordBatch.REGISTRY_PRODUCER_ID, (short) 0, sequence);
    List<RecordHeader> headers = List.of(new RecordHeader(WRITE_ID, writeId));
    for (SchemaRecord record : all) {
      ByteBuffer key = RecordFormat.key(record);
      ByteBuffer value = RecordFormat.value(record);
      batch.add(nowMs, key, value, batch.recordCount() == 0 ? headers : List.of());
      if (value == null) {
        reader.otherKeys().of(key).forEach(other -> batch.add(nowMs, other, null));
      }
    }
    return batch.build();
  }

  /** Whether this node has already read a write that came first. */
  boolean isOutdated() {
    return reader.nextSequence() != sequence;
  }
}
