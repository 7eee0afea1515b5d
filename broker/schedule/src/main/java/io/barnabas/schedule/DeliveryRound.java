package io.barnabas.schedule;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.observability.topics.ScheduleStatus.Entry;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.barnabas.record.CompressionType;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.RecordHeader;
import io.barnabas.record.RecordScanner;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Delivers some due records in one transaction, together with their {@link Receipt}. Confined to
 * one shard.
 */
final class DeliveryRound {
  private static final int MAX_BYTES = 768 << 10;
  private static final int READ_BYTES = 256 << 10;

  /** Read ahead only if the next wanted record is fewer than this many offsets away. */
  private static final int NEAR_OFFSETS = 2_000;

  /**
   * The delivered records. Each entry's time is the later of the due time and the append time, and
   * is used to measure lateness.
   */
  final List<Entry> delivered = new ArrayList<>();

  /** The reason for each rejected record, by offset. */
  final Map<Long, String> refused = new LinkedHashMap<>();

  /** Offsets that the log has lost. */
  final List<Long> missing = new ArrayList<>();

  /** The target has refused a batch without saying for which record. */
  boolean hasUnnamedRefusal;

  private record Due(
      Entry entry,
      long appendedMs,
      @Nullable ByteBuffer key,
      @Nullable ByteBuffer value,
      List<RecordHeader> headers,
      CompressionType codec) {}

  private final Shard shard;
  private final PartitionLog log;
  private final Route route;
  private final TopicImage target;
  private final int maxBatchBytes;
  private final KeyPlacement placement;
  private final List<Entry> wanted;
  private final String sourcePrefix;
  private final Map<Integer, List<Due>> byPartition = new TreeMap<>();
  private int next;
  private long bytes;
  private boolean isFull;

  DeliveryRound(
      Shard shard,
      PartitionLog log,
      Route route,
      Target target,
      KeyPlacement placement,
      List<Entry> wanted) {
    this.shard = shard;
    this.log = log;
    this.route = route;
    this.target = target.requireOpen(route);
    this.placement = placement;
    maxBatchBytes = target.maxBatchBytes();
    this.wanted = wanted;
    sourcePrefix = route.source() + "@";
  }

  /** Reads the first of the wanted records, as many as fit. */
  CompletionStage<Void> read() {
    return Stages.repeat(shard, this::readNext);
  }

  /**
   * Takes the records for these partitions of the target out of the round, and returns their
   * offsets.
   */
  List<Long> leaveOut(Set<Integer> partitions) {
    return partitions.stream()
        .map(byPartition::remove)
        .filter(Objects::nonNull)
        .flatMap(List::stream)
        .map(it -> it.entry().offset())
        .toList();
  }

  private CompletionStage<Boolean> readNext() {
    int first = next;
    long offset = wantedOffset();
    long gap = first + 1 < wanted.size() ? wanted.get(first + 1).offset() - offset : -1;
    return (offset < log.logStartOffset()
            ? CompletableFuture.completedStage(ByteBuffer.allocate(0))
            : log.readBytes(
                offset, gap > 0 && gap < NEAR_OFFSETS ? READ_BYTES : 1, log.highWatermark(), true))
        .thenApply(
            read -> {
              for (RecordBatch batch : RecordBatches.withPartialTail(read)) {
                if (batch.baseOffset() <= wantedOffset() && wantedOffset() <= batch.lastOffset()) {
                  take(batch);
                }
              }
              if (next == first && !isFull) {
                missing.add(offset);
                next++;
              }
              return wantedOffset() >= 0;
            });
  }

  private long wantedOffset() {
    return isFull || next == wanted.size() ? -1 : wanted.get(next).offset();
  }

  private void take(RecordBatch batch) {
    try (RecordScanner record = LogScan.verified(batch).scan(LogScan.MAX_EXPANDED_BYTES)) {
      for (long start = 0;
          wantedOffset() >= batch.baseOffset()
              && wantedOffset() <= batch.lastOffset()
              && record.next();
          start = record.expandedBytes()) {
        if (record.offset() == wantedOffset()) {
          take(record, record.expandedBytes() - start, batch);
        }
      }
    }
  }

  /**
   * Adds a record to the round if it fits. A record that may be too large for the target is sent
   * alone, so that its rejection does not affect other records.
   */
  private void take(RecordScanner record, long recordBytes, RecordBatch batch) {
    boolean isFirst = bytes == 0;
    bytes += DeliveredHeaders.maxRecordBytes(record, recordBytes, route.source().topic());
    isFull = bytes + RecordBatch.HEADER_BYTES > Math.min(MAX_BYTES, maxBatchBytes);
    if (isFull && !isFirst) {
      return;
    }
    Entry entry = wanted.get(next++);
    List<RecordHeader> headers =
        DeliveredHeaders.stored(record)
            .map(it -> DeliveredHeaders.of(it, sourcePrefix + entry.offset()))
            .orElse(null);
    if (headers == null) {
      refused.put(entry.offset(), DeliveredHeaders.TOO_MANY);
      return;
    }
    Due due =
        new Due(
            entry,
            batch.maxTimestamp(),
            record.keyCopy(),
            record.valueCopy(),
            headers,
            batch.compression());
    int partition =
        route.targetPartition(due.key(), entry.dueMs(), target.partitions().size(), placement);
    byPartition.computeIfAbsent(partition, _ -> new ArrayList<>()).add(due);
  }

  /**
   * Completes when the transaction has committed, or has been aborted because the target accepted
   * no records.
   */
  CompletionStage<Void> deliver(DeliveryProducer producer, TopicImage source) {
    if (byPartition.isEmpty()) {
      return Stages.done();
    }
    long nowMs = shard.clock().wallMs();
    return Stages.all(
            List.copyOf(byPartition.entrySet()),
            it ->
                producer
                    .send(target, it.getKey(), batchOf(it.getValue(), nowMs))
                    .thenAccept(result -> settle(it.getValue(), result)))
        .thenCompose(
            _ ->
                delivered.isEmpty()
                    ? Stages.done()
                    : producer.sendReceipt(
                        source,
                        route.source().partition(),
                        Receipt.of(
                            delivered.stream().mapToLong(Entry::offset),
                            nowMs,
                            Receipt.label(source, route.source().partition()))))
        .thenCompose(_ -> producer.end(!delivered.isEmpty()));
  }

  private static RecordBatchBuilder batchOf(List<Due> records, long nowMs) {
    records.sort(Comparator.comparing(Due::entry, Entry.ORDER));
    CompressionType codec = records.getFirst().codec();
    RecordBatchBuilder batch = new RecordBatchBuilder(codec, codec.defaultLevel());
    records.forEach(it -> batch.add(nowMs, it.key(), it.value(), it.headers()));
    return batch;
  }

  /**
   * Records the outcome of a batch. Valid records in a rejected batch stay due, and are sent first
   * in the next round.
   */
  private void settle(List<Due> records, PartitionProduceResponse result) {
    if (result.errorCode() == ErrorCode.NONE.code()) {
      records.forEach(
          it ->
              delivered.add(
                  new Entry(Math.max(it.entry().dueMs(), it.appendedMs()), it.entry().offset())));
    } else if (!result.recordErrors().isEmpty()) {
      result
          .recordErrors()
          .forEach(
              it ->
                  refused.put(
                      records.get(it.batchIndex()).entry().offset(),
                      String.valueOf(it.batchIndexErrorMessage())));
    } else if (records.size() == 1) {
      refused.put(records.getFirst().entry().offset(), String.valueOf(result.errorMessage()));
    } else {
      hasUnnamedRefusal = true;
    }
  }
}
