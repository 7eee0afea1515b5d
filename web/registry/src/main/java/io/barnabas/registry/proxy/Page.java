package io.barnabas.registry.proxy;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.AbortedTransactions;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.RecordScanner;
import io.barnabas.record.legacy.LegacyMessages;
import io.barnabas.registry.http.HttpError;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The rendered records of one fetch, limited in count and size. The first record is always
 * included.
 */
final class Page {
  private static final int MAX_MARKER_BYTES = 1024;

  private final TopicPartition partition;
  private final int maxCount;
  private final int maxBytes;
  private final List<Line> lines = new ArrayList<>();
  private long nextOffset;
  private long bytes;
  private long fetchedBytes;

  /** One record as JSON. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Line(long offset, byte[] json) {}

  Page(TopicPartition partition, long offset, int maxCount, int maxBytes) {
    this.partition = partition;
    this.nextOffset = offset;
    this.maxCount = maxCount;
    this.maxBytes = maxBytes;
  }

  /** A corrupt batch ends the page. It causes an error only if the page is still empty. */
  void fill(PartitionData data, RecordRenderer renderer) {
    if (data.records() == null) {
      return;
    }
    AbortedTransactions aborted =
        new AbortedTransactions(Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
    try {
      for (RecordBatch batch : RecordBatches.withPartialTail(data.records().bytes())) {
        long from = Math.max(nextOffset, batch.baseOffset());
        boolean isDone = !isFull() && take(batch, aborted, renderer);
        nextOffset = isDone ? Math.max(nextOffset, batch.nextOffset()) : nextOffset;
        fetchedBytes += shareOf(batch, nextOffset - from);
        if (!isDone) {
          return;
        }
      }
    } catch (InvalidBatchException e) {
      if (lines.isEmpty()) {
        throw new HttpError(
            50002,
            "%s is corrupt at offset %d: %s".formatted(partition, nextOffset, e.getMessage()));
      }
    }
  }

  /**
   * Prorates a batch's size by the offsets read, so that a batch that spans several pages is
   * counted only once.
   */
  private static long shareOf(RecordBatch batch, long offsets) {
    long all = Math.max(1, batch.nextOffset() - batch.baseOffset());
    return Math.ceilDiv(batch.sizeBytes() * Math.clamp(offsets, 0, all), all);
  }

  /** Adds a batch's records, and returns whether the whole batch was consumed. */
  private boolean take(RecordBatch batch, AbortedTransactions aborted, RecordRenderer renderer) {
    if (!batch.isCrcValid()) {
      throw new InvalidBatchException(
          InvalidBatchException.Reason.CORRUPT_MESSAGE, "wrong checksum");
    }
    boolean isAborted = aborted.contains(batch);
    if (batch.isControl()) {
      batch.records(MAX_MARKER_BYTES).forEach(marker -> aborted.end(batch, marker));
    }
    return isAborted || batch.isControl() || takeRecords(batch, renderer);
  }

  private boolean takeRecords(RecordBatch batch, RecordRenderer renderer) {
    try (RecordScanner record = LegacyMessages.scanAnyFormat(batch, Long.MAX_VALUE)) {
      while (record.next()) {
        if (record.offset() >= nextOffset) {
          if (isFull() || renderer.hasMissedEnough()) {
            return false;
          }
          lines.add(new Line(record.offset(), renderer.render(partition, record)));
          bytes += lines.getLast().json().length;
          nextOffset = record.offset() + 1;
        }
      }
      return true;
    }
  }

  private boolean isFull() {
    return lines.size() >= maxCount || bytes >= maxBytes;
  }

  List<Line> lines() {
    return lines;
  }

  /** The offset after the last record, and after any markers and aborted records that follow it. */
  long nextOffset() {
    return nextOffset;
  }

  long bytes() {
    return bytes;
  }

  /** The size in the log of the records read, for quotas. */
  long fetchedBytes() {
    return fetchedBytes;
  }
}
