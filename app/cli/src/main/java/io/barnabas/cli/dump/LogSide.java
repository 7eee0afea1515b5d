package io.barnabas.cli.dump;

import io.barnabas.record.RecordBatch;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Looks up in the log what an index claims of it. */
final class LogSide {
  private final BatchFile batches;
  private long largestMs = RecordBatch.NO_TIMESTAMP;
  private long lastOffset = -1;

  LogSide(BatchFile batches) {
    this.batches = batches;
  }

  /** The complaint if no batch at that position ends with the offset; else null. */
  @Nullable String checkPosition(long offset, int position) throws IOException {
    String claim = "offset %d is said to be at %d, where the log has ";
    RecordBatch batch = batches.at(position);
    if (batch == null) {
      return (claim + "no batch").formatted(offset, position);
    }
    long found = batch.magic() >= RecordBatch.MAGIC_V2 ? batch.lastOffset() : batch.baseOffset();
    return found == offset ? null : (claim + "offset %d").formatted(offset, position, found);
  }

  /** The complaint if that is not the largest timestamp up to the offset. Offsets must ascend. */
  @Nullable String checkTime(long offset, long timestampMs) throws IOException {
    while (lastOffset < offset) {
      RecordBatch batch = batches.next();
      if (batch == null) {
        break;
      }
      largestMs = Math.max(largestMs, batch.maxTimestamp());
      lastOffset = batch.nextOffset() - 1;
    }
    return largestMs == timestampMs
        ? null
        : "the largest timestamp up to offset %d is said to be %d, in the log it is %d"
            .formatted(offset, timestampMs, largestMs);
  }
}
