package io.barnabas.mirror;

import io.barnabas.mirrorsource.SourceBatches;
import io.barnabas.protocol.mirror.OffsetSpan;
import io.barnabas.record.BatchChecker;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;

/**
 * Compares the batches that the two clusters returned for the same offset, as far as they overlap.
 * The clusters compact independently, so a record may be missing from a compacted log.
 *
 * @param isCompacted whether the local log is compacted. The source's config may be hidden from a
 *     consumer
 */
record BatchComparison(OffsetSpan span, boolean isCompacted) {
  private static final int MAX_EXPANDED_BYTES = 128 << 20;

  /**
   * The result of a comparison.
   *
   * @param offset the offset of the first differing record, or else of the next record to compare
   * @param compacted the number of records that only one cluster has
   */
  record Result(long offset, boolean differs, long compared, long compacted) {
    static Result skipping(long toOffset) {
      return new Result(toOffset, false, 0, 0);
    }

    static Result differingAt(long offset) {
      return new Result(offset, true, 0, 0);
    }
  }

  /** Everything that a consumer can observe of a record. */
  private record Seen(Record record, long producerId, boolean isTransactional, boolean isControl) {}

  Result of(ByteBuffer source, ByteBuffer copy) {
    Deque<RecordBatch> theirs = batchesIn(source);
    Deque<RecordBatch> ours = batchesIn(copy);
    if (theirs.isEmpty() || ours.isEmpty()) {
      return Result.skipping(span.fromOffset());
    }
    long endOffset =
        Math.min(
            span.toOffset(), Math.min(theirs.getLast().nextOffset(), ours.getLast().nextOffset()));
    long offset = span.fromOffset();
    long compared = 0;
    long compacted = 0;
    while (offset < endOffset) {
      RecordBatch their = at(theirs, offset);
      RecordBatch our = at(ours, offset);
      long next = Math.min(endOffset, Math.min(their.nextOffset(), our.nextOffset()));
      if (their.crc() == our.crc() && their.baseOffset() == our.baseOffset()) {
        compared +=
            their.isControl()
                ? 0
                : Math.clamp(next - Math.max(offset, their.baseOffset()), 0, their.recordCount());
      } else {
        Map<Long, Seen> atSource = recordsOf(their, offset, next);
        Map<Long, Seen> here = recordsOf(our, offset, next);
        for (Map.Entry<Long, Seen> record : atSource.entrySet()) {
          Seen same = here.remove(record.getKey());
          if (same == null ? !isCompacted : !same.equals(record.getValue())) {
            return new Result(record.getKey(), true, compared, compacted);
          }
          compared += same == null || same.isControl ? 0 : 1;
          compacted += same == null ? 1 : 0;
        }
        compacted += here.size();
      }
      offset = next;
    }
    return new Result(endOffset, false, compared, compacted);
  }

  private static Deque<RecordBatch> batchesIn(ByteBuffer bytes) {
    Deque<RecordBatch> batches = new ArrayDeque<>();
    for (RecordBatch batch : RecordBatches.withPartialTail(bytes)) {
      BatchChecker.checkCrc(batch);
      batches.add(SourceBatches.asV2(batch));
    }
    return batches;
  }

  private static RecordBatch at(Deque<RecordBatch> batches, long offset) {
    while (batches.getFirst().nextOffset() <= offset) {
      batches.removeFirst();
    }
    return batches.getFirst();
  }

  private static Map<Long, Seen> recordsOf(RecordBatch batch, long fromOffset, long toOffset) {
    Map<Long, Seen> records = new TreeMap<>();
    if (batch.baseOffset() < toOffset) {
      for (Record it : batch.records(MAX_EXPANDED_BYTES)) {
        if (it.offset() >= fromOffset && it.offset() < toOffset) {
          records.put(
              it.offset(),
              new Seen(it, batch.producerId(), batch.isTransactional(), batch.isControl()));
        }
      }
    }
    return records;
  }
}
