package io.barnabas.backup;

import io.barnabas.coordinator.runtime.RecordCodec;
import io.barnabas.coordinator.runtime.Rewind;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Replays a restored coordinator's log, and rewinds offsets that lie beyond the partitions' end
 * offsets.
 */
record RestoredOffsetRewinder(Rewind rewind, long nowMs) {
  private static final int MAX_EXPANDED_BYTES = 1 << 30;

  void read(RecordBatch batch) {
    if (batch.isControl()) {
      Optional.ofNullable(EndTransactionMarker.in(batch))
          .ifPresent(it -> rewind.replayTransactionEnd(batch.producerId(), it.committed()));
      return;
    }
    RecordCodec codec = new RecordCodec(rewind.types());
    for (var record : batch.records(MAX_EXPANDED_BYTES)) {
      try {
        rewind.replay(
            codec.decode(record.key(), record.value()),
            batch.isTransactional() ? batch.producerId() : -1);
      } catch (MalformedMessageException e) {
        // The record is restored unchanged, and left for its coordinator to handle.
      }
    }
  }

  List<ByteBuffer> batches() {
    return rewind.corrections().stream()
        .map(
            it ->
                new RecordBatchBuilder()
                    .add(nowMs, RecordCodec.encodeKey(it.key()), RecordCodec.encodeValue(it))
                    .build())
        .toList();
  }
}
