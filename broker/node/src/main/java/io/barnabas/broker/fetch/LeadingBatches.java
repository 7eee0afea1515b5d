package io.barnabas.broker.fetch;

import io.barnabas.environment.FileSlice;
import io.barnabas.environment.Volume;
import io.barnabas.log.integrity.ReadCheck;
import io.barnabas.log.read.ReadResult;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordScanner;
import io.barnabas.record.legacy.LegacyMessages;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Finds the batches at the start of a read that would give a consumer no record. Most clients other
 * than Java's fail or stall on a response that has only such batches.
 *
 * @param offset the offset that was read
 */
record LeadingBatches(FileSlice slice, long offset, FetchFormat format) {
  private interface Verification {
    boolean passes(FileSlice skipped) throws IOException;
  }

  /** An empty batch is a bare header, so an ordinary read needs no look at its bytes. */
  static boolean mayLackRecords(ReadResult read, FetchFormat format) {
    return read.firstBatchBytes() == RecordBatch.HEADER_BYTES || !format.isAsStored();
  }

  /** Returns the offset after these batches, in a slice that is in memory and verified. */
  long endOffset() {
    return endOffset(_ -> true);
  }

  /**
   * Returns the offset after these batches. Blocking.
   *
   * @param check null if the slice is verified. No checksum covers a batch's offset, so skipping
   *     unverified batches could hide records
   */
  long endOffset(Volume volume, @Nullable ReadCheck check) {
    return endOffset(skipped -> check == null || check.run(volume, skipped).corruption() == null);
  }

  /** Skips nothing in a corrupt slice, so that the verification of the response reports it. */
  private long endOffset(Verification verification) {
    try {
      return scan(verification);
    } catch (IOException corrupt) {
      return offset;
    }
  }

  private long scan(Verification verification) throws IOException {
    BatchScanner scanner =
        new BatchScanner(slice.file(), slice.position(), slice.position() + slice.sizeBytes());
    long endOffset = offset;
    int sizeBytes = 0;
    for (RecordBatch batch = scanner.next(); batch != null; batch = scanner.next()) {
      long nextOffset = batch.nextOffset();
      if (hasRecord(batch, scanner)) {
        break;
      }
      endOffset = nextOffset;
      sizeBytes = (int) (scanner.end() - slice.position());
    }
    FileSlice skipped = new FileSlice(slice.file(), slice.position(), sizeBytes);
    return sizeBytes > 0 && verification.passes(skipped) ? endOffset : offset;
  }

  private boolean hasRecord(RecordBatch header, BatchScanner scanner) throws IOException {
    if (header.isLegacy()) {
      return true;
    }
    if (header.recordCount() == 0 || format.isAsStored()) {
      return header.recordCount() != 0;
    }
    // Down-conversion drops markers, and the records below the fetch offset.
    return !header.isControl()
        && (offset < header.baseOffset() + header.recordCount()
            || header.sizeBytes() > format.maxBatchBytes()
            || reachesOffset(scanner.whole()));
  }

  /** Compaction may have removed the last records of a batch. */
  private boolean reachesOffset(RecordBatch batch) {
    try (RecordScanner records =
        LegacyMessages.scanAnyFormat(batch, FetchFormat.MAX_EXPANDED_BYTES)) {
      while (records.next()) {
        if (records.offset() >= offset) {
          return true;
        }
      }
      return false;
    } catch (InvalidBatchException reportedByConversion) {
      return true;
    }
  }
}
