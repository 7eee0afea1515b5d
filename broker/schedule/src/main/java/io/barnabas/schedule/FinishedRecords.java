package io.barnabas.schedule;

import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.TopicLock;
import io.barnabas.protocol.schedule.PendingRange;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.RecordHeader;
import io.barnabas.replication.PartitionLeader;
import java.util.Arrays;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;

/**
 * Frees the disk space of a partition's finished records. Those before the oldest pending record
 * are deleted. For those behind it, the leader writes a summary, by which each replica's cleaner
 * removes them. Confined to one shard.
 */
final class FinishedRecords {
  private static final int TIMEOUT_MS = 10_000;
  private static final int MAX_RANGE_OFFSETS = 100_000;
  private static final int MAX_RANGE_BYTES = 64 << 10;

  private final ScheduleContext context;
  private final PartitionLeader leader;
  private final LogScan scan;
  private long deletableBelow;

  /** A summary is being written while this is below its end. */
  private long listedBelow;

  private long summaryEnd;

  /** The records that the latest summary lists, less the offsets that it takes itself. */
  private long listedRecords;

  /** The log's smallest size since the latest summary. */
  private long smallestBytes;

  FinishedRecords(ScheduleContext context, PartitionLeader leader, LogScan scan) {
    this.context = context;
    this.leader = leader;
    this.scan = scan;
  }

  private boolean mayRemove() {
    return !leader.awaitsLostStart()
        && !TopicLock.isOn(context.configsOf(leader.log().topicPartition().topic()));
  }

  /**
   * Deletes the log prefix that had no pending records at the previous call. That gives mirrors
   * time to copy it.
   */
  void deletePrefix() {
    if (mayRemove() && deletableBelow > leader.log().logStartOffset()) {
      Stages.watch(leader.deleteRecordsBefore(deletableBelow, TIMEOUT_MS));
    }
    deletableBelow =
        Math.min(
            scan.pending.index.lowestOffset(),
            Math.min(scan.position(), leader.log().lastStableOffset()));
  }

  /**
   * Begins a summary if that pays. The scan must first see the outcome of every transaction below
   * its end.
   */
  void considerSummary(Runnable onBegun) {
    smallestBytes = Math.min(smallestBytes, leader.log().sizeBytes());
    long end = leader.log().lastStableOffset();
    if (!hasRangeToWrite() && !scan.isLoading() && mayRemove() && isWorthSummary(end)) {
      Stages.runAfter(
          scan.reached(leader.log().highWatermark()),
          () -> {
            abandonSummary();
            summaryEnd = end;
            smallestBytes = leader.log().sizeBytes();
            onBegun.run();
          });
    }
  }

  /** The log's size matters too, because the finished records may be few but large. */
  private boolean isWorthSummary(long end) {
    long oldest = scan.pending.index.lowestOffset();
    long pending = scan.pending.index.size();
    if (oldest >= leader.log().segments().active().baseOffset()) {
      return false;
    }
    long finished =
        (oldest < summaryEnd ? listedRecords + end - summaryEnd : end - oldest) - pending;
    return finished >= pending
        || (finished > pending / 100 && leader.log().sizeBytes() > 2 * smallestBytes);
  }

  boolean hasRangeToWrite() {
    return listedBelow < summaryEnd;
  }

  /**
   * Writes the next part of the summary. Its transaction orders it after the marker of the last
   * delivery.
   */
  CompletionStage<Void> writeRange(DeliveryProducer producer, TopicImage topic, long nowMs) {
    long[] offsets = scan.pending.index.offsetsIn(listedBelow, summaryEnd, MAX_RANGE_OFFSETS);
    PendingRange range =
        PendingRange.of(
            listedBelow,
            offsets.length < MAX_RANGE_OFFSETS ? summaryEnd : offsets[offsets.length - 1] + 1,
            summaryEnd,
            offsets,
            Math.min(MAX_RANGE_BYTES, leader.log().config().messages().maxBytes() / 4));
    listedBelow = range.end();
    int receiptAndMarker = 2;
    listedRecords +=
        Arrays.stream(offsets).filter(it -> it < range.end()).count() - receiptAndMarker;
    int partition = leader.log().topicPartition().partition();
    return producer
        .sendReceipt(
            topic,
            partition,
            Receipt.of(
                LongStream.empty(),
                nowMs,
                Receipt.label(topic, partition),
                new RecordHeader(ScheduleHeaders.PENDING, range.toBytes())))
        .thenCompose(_ -> producer.end(true))
        .whenComplete(
            (_, failure) -> {
              if (failure != null) {
                abandonSummary();
              }
            });
  }

  private void abandonSummary() {
    listedBelow = 0;
    summaryEnd = 0;
    listedRecords = 0;
  }
}
