package io.barnabas.schedule;

import io.barnabas.environment.Stages;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.schedule.ScheduleDetailsRequest;
import io.barnabas.protocol.schedule.ScheduleDetailsResponse;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.RecordScanner;
import io.barnabas.replication.PartitionLeader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows a schedule partition's log up to its high watermark, and keeps its {@link
 * PendingRecords}. Confined to one shard.
 */
final class LogScan {
  private static final Logger LOG = LoggerFactory.getLogger(LogScan.class);
  private static final int READ_BYTES = 512 << 10;
  private static final int MAX_HORIZONS = 32;
  static final long MAX_EXPANDED_BYTES = 1 << 30;

  final PendingRecords pending = new PendingRecords();
  final KeyPlacement placement;

  /** Do not cache the leader's log: a move to another log directory replaces the log. */
  private final PartitionLeader leader;

  private final TrustedClock clock;
  private final HeaderReader headers;
  private final boolean hasOtherPartitions;
  private final TreeMap<Long, CompletableFuture<Void>> awaited = new TreeMap<>();
  private boolean isClosed;

  /** Batches below this offset got their timestamps from earlier leaders. */
  private final long inheritedBelow;

  /** This leader's batches below this offset got their timestamps before the last clock jump. */
  private long misstampedBelow;

  private TrustedClock.Reading time;
  private long position;
  private long latestStampMs;
  private boolean hasWarned;

  LogScan(PartitionLeader leader, TrustedClock clock, Route route, boolean hasKeyedIds) {
    headers = new HeaderReader(hasKeyedIds);
    placement = new KeyPlacement(route.source().partition(), route.sourcePartitions());
    hasOtherPartitions = route.sourcePartitions() > 1;
    this.leader = leader;
    this.clock = clock;
    time = clock.read();
    position = leader.log().logStartOffset();
    inheritedBelow = leader.log().logEndOffset();
  }

  long position() {
    return position;
  }

  /** Completes when all records below the offset are read, or the scan is closed. */
  CompletionStage<Void> reached(long offset) {
    return position >= offset || isClosed
        ? Stages.done()
        : awaited.computeIfAbsent(offset, _ -> new CompletableFuture<>());
  }

  void wakeWaiters() {
    while (!awaited.isEmpty() && (isClosed || awaited.firstKey() <= position)) {
      awaited.pollFirstEntry().getValue().complete(null);
    }
  }

  void close() {
    isClosed = true;
    wakeWaiters();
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

  ScheduleDetailsResponse details(ScheduleDetailsRequest request) {
    long nowMs = nowMs();
    long[] endsMs =
        request.horizonsMs().stream().limit(MAX_HORIZONS).mapToLong(it -> nowMs + it).toArray();
    Stream<Long> ofIds =
        request.ids().stream()
            .distinct()
            .flatMap(
                it ->
                    pending
                        .offsetsOf(
                            new IdTable.Id(it.mostSignificantBits(), it.leastSignificantBits()))
                        .stream())
            .distinct();
    return new ScheduleDetailsResponse()
        .placement(placement.ofIds())
        .dueCounts(
            endsMs.length == 0
                ? List.of()
                : Arrays.stream(pending.index.histogram(endsMs)).boxed().toList())
        .found(
            Stream.concat(ofIds, request.offsets().stream())
                .filter(pending.index::contains)
                .map(
                    it ->
                        new ScheduleDetailsResponse.FoundRecord()
                            .offset(it)
                            .dueMs(pending.index.dueMs(it)))
                .toList());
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
      headers.read(record, record.timestampMs());
    } catch (IllegalArgumentException e) {
      keepUndated(record.offset(), producer, appendedMs, e);
      return;
    }
    switch (headers.kind) {
      case DELAY -> schedule(record, producer, appendedMs + headers.ms);
      case AT -> schedule(record, producer, Math.min(headers.ms, DueIndex.MAX_DUE_MS));
      case CANCEL -> pending.cancel(producer, record.offset(), headers.hashedId(record.keyCopy()));
      case DONE -> {
        for (long offset : headers.doneOffsets) {
          pending.end(producer, offset);
        }
        // Only leaders write receipts in a transaction. A summary is true even if that aborts.
        if (producer != PendingRecords.NO_TRANSACTION) {
          headers.pendingRange().ifPresent(pending::retain);
        }
      }
    }
  }

  private void schedule(RecordScanner record, long producer, long dueMs) {
    ByteBuffer key = hasOtherPartitions || headers.id != null ? record.keyCopy() : null;
    IdTable.Id id = headers.id == null ? null : headers.hashedId(key);
    pending.schedule(
        producer,
        record.offset(),
        dueMs,
        headers.kind == HeaderReader.Kind.DELAY,
        headers.isIdInherited ? null : id);
    if (id != null) {
      placement.noteIds(placement.with(placement.ofIds(), key));
      if (headers.isIdInherited) {
        pending.inherit(producer, record.offset(), id);
      }
    }
    if (key != null) {
      placement.noteKey(key);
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
