package io.barnabas.log.compaction;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Volume;
import io.barnabas.record.CompactedBatch;
import io.barnabas.record.GrowingBuffer;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordScanner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Decides what compaction leaves of a batch: of each key the latest record, and of tombstones those
 * whose time has not come (KIP-534). A tombstone's time begins when it is cleaned for the first
 * time; until then every older record of its key is gone.
 *
 * <p>A batch that cannot be decoded or rewritten stays as it is. So do all tombstones after it: it
 * may hold an older value of their key, which some client can read.
 */
final class BatchRetention {
  private final Survivors survivors;
  private final FinishedTransactions transactions;
  private final LastBatches last;
  private final long nowMs;
  private final long stampMs;
  private final long deleteRetentionMs;
  private @Nullable String firstSkipped;

  /**
   * @param last the batches that stay, if need be empty
   */
  BatchRetention(
      Survivors survivors,
      FinishedTransactions transactions,
      LastBatches last,
      Clock clock,
      long deleteRetentionMs) {
    this.survivors = survivors;
    this.transactions = transactions;
    this.last = last;
    this.nowMs = clock.nowForAge(deleteRetentionMs);
    this.stampMs = clock.stampMs();
    this.deleteRetentionMs = deleteRetentionMs;
  }

  /** The first batch that could not be compacted, and why. */
  Optional<String> firstSkipped() {
    return Optional.ofNullable(firstSkipped);
  }

  /**
   * The bytes that are to stand in place of a batch, null for none. To be asked for all batches
   * from the log's start, in order.
   */
  @Nullable ByteBuffer retain(Volume volume, RecordBatch batch) throws IOException {
    transactions.advanceTo(volume, batch);
    if (batch.isControl()) {
      return retainMarker(batch);
    }
    transactions.pass(batch);
    survivors.advanceTo(volume, batch);
    if (transactions.isAborted(batch) || survivors.isReplaced(batch)) {
      return withoutRecords(batch, batch.recordCount());
    }
    if (!batch.isLegacy() && batch.baseOffset() > survivors.latestOffset()) {
      return batch.bytes();
    }
    try {
      return retainRecords(batch);
    } catch (InvalidBatchException e) {
      if (firstSkipped == null) {
        firstSkipped = "offset %d (%s)".formatted(batch.baseOffset(), e.getMessage());
      }
      return batch.bytes();
    }
  }

  private @Nullable ByteBuffer retainRecords(RecordBatch batch) {
    BitSet kept = new BitSet();
    BitSet tombstones = new BitSet();
    int count =
        StoredRecords.forEach(
            batch,
            (record, index) -> {
              if (retains(batch, record)) {
                kept.set(index);
                if (survivors.isTombstone(record) && record.offset() <= survivors.latestOffset()) {
                  tombstones.set(index);
                }
              }
            });
    if (kept.isEmpty()) {
      return withoutRecords(batch, count);
    }
    boolean getsHorizon = !tombstones.isEmpty() && !batch.hasDeleteHorizon();
    if (kept.cardinality() == count && !getsHorizon) {
      return batch.bytes();
    }
    try (RecordScanner records = StoredRecords.scan(batch)) {
      return CompactedBatch.keeping(
          batch, records, kept, deleteHorizonMs(batch, !tombstones.isEmpty()));
    }
  }

  /**
   * A marker goes as a tombstone does, some time after the last record of its transaction: who was
   * reading meanwhile has to learn how that ended.
   */
  private @Nullable ByteBuffer retainMarker(RecordBatch batch) {
    boolean isSpent = transactions.isSpent(batch);
    if (!isSpent
        || !batch.hasProducerId()
        || batch.producerId() == RecordBatch.RESET_PRODUCER_ID
        || last.contains(batch)) {
      return batch.bytes();
    }
    if (batch.recordCount() == 0 || isDue(batch) || survivors.isRedundant(batch)) {
      return null;
    }
    if (batch.hasDeleteHorizon()) {
      return batch.bytes();
    }
    List<Record> records = new ArrayList<>();
    batch.records(GrowingBuffer.UNBOUNDED).forEach(records::add);
    return CompactedBatch.keeping(batch, records, deleteHorizonMs(batch, true));
  }

  private boolean retains(RecordBatch batch, RecordScanner record) {
    if (record.offset() > survivors.latestOffset()) {
      return true;
    }
    return survivors.keeps(batch, record)
        && (!survivors.isTombstone(record) || !isDue(batch) || firstSkipped != null);
  }

  private boolean isDue(RecordBatch batch) {
    return batch.hasDeleteHorizon() && nowMs >= batch.baseTimestamp();
  }

  private @Nullable ByteBuffer withoutRecords(RecordBatch batch, int count) {
    if (!last.contains(batch)) {
      return null;
    }
    return count == 0 ? batch.bytes() : CompactedBatch.emptied(batch);
  }

  private OptionalLong deleteHorizonMs(RecordBatch batch, boolean hasTombstone) {
    if (batch.hasDeleteHorizon()) {
      return OptionalLong.of(batch.baseTimestamp());
    }
    long horizonMs =
        deleteRetentionMs > Long.MAX_VALUE - stampMs ? Long.MAX_VALUE : stampMs + deleteRetentionMs;
    return hasTombstone ? OptionalLong.of(horizonMs) : OptionalLong.empty();
  }
}
