package io.barnabas.broker.schedule;

import io.barnabas.log.PartitionLog;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.RecordScanner;
import io.barnabas.replication.PartitionLeader;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows a schedule partition's log up to its high watermark, and keeps its {@link
 * PendingRecords}. Confined to one shard.
 */
final class LogScan {
  private static final Logger LOG = LoggerFactory.getLogger(LogScan.class);
  private static final int READ_BYTES = 512 << 10;
  static final long MAX_EXPANDED_BYTES = 1 << 30;

  final PendingRecords pending = new PendingRecords();

  /** Do not cache the leader's log: a move to another log directory replaces the log. */
  private final PartitionLeader leader;

  private final TrustedClock clock;
  private final HeaderReader headers = new HeaderReader();

  /** Batches below this offset got their timestamps from earlier leaders. */
  private final long inheritedBelow;

  /** This leader's batches below this offset got their timestamps before the last clock jump. */
  private long misstampedBelow;

  private TrustedClock.Reading time;
  private long position;
  private long latestStampMs;
  private boolean hasWarned;

  LogScan(PartitionLeader leader, TrustedClock clock) {
    this.leader = leader;
    this.clock = clock;
    time = clock.read();
    position = leader.log().logStartOffset();
    inheritedBelow = leader.log().logEndOffset();
  }

  long position() {
    return position;
  }

  boolean isLoading() {
    return position < inheritedBelow;
  }

  /**
   * Returns the current time, for comparison with due times. If the trusted clock has jumped, first
   * shifts the due times of delayed records by the same amount.
   */
  long nowMs() {
    TrustedClock.Reading now = clock.read();
    if (now.jumps() != time.jumps()) {
      misstampedBelow = leader.log().logEndOffset();
    }
    if (now.originMs() != time.originMs()) {
      pending.index.shiftDelays(now.originMs() - time.originMs());
    }
    time = now;
    return now.nowMs();
  }

  /** Reads the next piece of the log. */
  CompletionStage<Void> advance() {
    PartitionLog log = leader.log();
    long endOffset = log.highWatermark();
    position = Math.max(position, log.logStartOffset());
    return log.readBytes(position, READ_BYTES, endOffset, true)
        .thenAccept(
            bytes -> {
              long nowMs = nowMs();
              if (!bytes.hasRemaining()) {
                position = Math.max(position, endOffset);
              }
              for (RecordBatch batch : RecordBatches.withPartialTail(bytes)) {
                take(verified(batch), nowMs);
                position = batch.lastOffset() + 1;
              }
            });
  }

  static RecordBatch verified(RecordBatch batch) {
    if (!batch.isCrcValid()) {
      throw new RefusedException(
          ErrorCode.CORRUPT_MESSAGE,
          "the schedule topic's batch at offset " + batch.baseOffset() + " is corrupt");
    }
    return batch;
  }

  private void take(RecordBatch batch, long nowMs) {
    if (batch.isControl()) {
      EndTransactionMarker marker = EndTransactionMarker.in(batch);
      if (marker != null) {
        pending.onMarker(batch.producerId(), marker.committed());
      }
      return;
    }
    long producer = batch.isTransactional() ? batch.producerId() : PendingRecords.NO_TRANSACTION;
    long appendedMs = Math.min(nowMs, stampOf(batch));
    try (RecordScanner record = batch.scan(MAX_EXPANDED_BYTES)) {
      while (record.next()) {
        if (record.offset() >= position) {
          take(record, producer, appendedMs);
        }
      }
    }
  }

  /**
   * Returns the latest time at which the batch may have been appended. A timestamp lower than an
   * earlier batch's indicates a wrong clock, and is raised.
   */
  private long stampOf(RecordBatch batch) {
    if (batch.baseOffset() < inheritedBelow) {
      // A timestamp in the future is wrong, and must not postpone later batches.
      if (batch.maxTimestamp() <= time.nowMs()) {
        latestStampMs = Math.max(latestStampMs, batch.maxTimestamp());
      }
      return Math.max(latestStampMs, batch.maxTimestamp());
    }
    return batch.baseOffset() < misstampedBelow
        ? Long.MAX_VALUE
        : batch.maxTimestamp() - time.aheadMs();
  }

  private void take(RecordScanner record, long producer, long appendedMs) {
    try {
      headers.read(record);
    } catch (IllegalArgumentException e) {
      keepUndated(record.offset(), producer, appendedMs, e);
      return;
    }
    IdTable.Id id = headers.id == null ? null : IdTable.Id.of(headers.id);
    switch (headers.kind) {
      case DELAY -> pending.schedule(producer, record.offset(), appendedMs + headers.ms, true, id);
      case AT ->
          pending.schedule(
              producer, record.offset(), Math.min(headers.ms, DueIndex.MAX_DUE_MS), false, id);
      case CANCEL -> pending.cancel(producer, record.offset(), Objects.requireNonNull(id));
      case DONE -> {
        for (long offset : headers.doneOffsets) {
          pending.end(producer, offset);
        }
      }
    }
  }

  /**
   * Schedules a record with missing or invalid headers, which only a broker without scheduling
   * would have accepted. The record gets the maximum delay, so that it is neither lost nor
   * delivered early.
   */
  private void keepUndated(
      long offset, long producer, long appendedMs, IllegalArgumentException why) {
    pending.schedule(
        producer, offset, appendedMs + ScheduleHeaders.MAX_DELAY.toMillis(), true, null);
    if (!hasWarned) {
      hasWarned = true;
      LOG.warn(
          "The record at offset {} of {} gets the longest delay, because {}. The console can cancel it",
          offset,
          leader.log().topicPartition(),
          why.getMessage());
    }
  }
}
