package io.barnabas.broker.cluster;

import io.barnabas.broker.partition.CheckPeriod;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.environment.Shard;
import io.barnabas.log.PartitionLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the producer state and the segments of all partitions within their shares of the heap, by
 * telling each log from time to time how far it may grow. A quarter of a share is reserved in equal
 * parts, so that partitions with little go on while others are refused. On the home shard.
 */
final class LogHeapLimits {
  private static final Logger LOG = LoggerFactory.getLogger(LogHeapLimits.class);

  /** Room for some ten producers, however many partitions there are. */
  private static final long MIN_PRODUCER_BYTES = 256;

  /** The same for four segments. */
  private static final long MIN_SEGMENT_BYTES = 1_024;

  private final Shard home;
  private final Partitions partitions;
  private final Limit producers;
  private final Limit segments;
  private CheckPeriod period = CheckPeriod.of(0);

  LogHeapLimits(Shard home, Partitions partitions) {
    this.home = home;
    this.partitions = partitions;
    producers =
        new Limit(
            home.budget().of(Share.PRODUCER_STATE),
            MIN_PRODUCER_BYTES,
            "Producer state takes {} bytes: partitions with many producer ids refuse new ones. Reuse producers, lower producer.id.expiration.ms or raise the heap");
    segments =
        new Limit(
            home.budget().of(Share.SEGMENTS),
            MIN_SEGMENT_BYTES,
            "Segments take {} bytes of heap: partitions with many refuse writes that need a new one. Raise segment.ms or segment.bytes, lower the retention or raise the heap");
  }

  private record Usage(long logs, long producerBytes, long segmentBytes) {
    static final Usage NONE = new Usage(0, 0, 0);

    Usage plus(Usage other) {
      return new Usage(
          logs + other.logs,
          producerBytes + other.producerBytes,
          segmentBytes + other.segmentBytes);
    }
  }

  private record Allowance(long reservedBytes, long freeBytes) {
    long from(long usedBytes) {
      return Math.max(reservedBytes, usedBytes + freeBytes);
    }
  }

  void start() {
    home.timers().schedule(period.ms(), this::check);
  }

  private void check() {
    partitions
        .askAll(home, LogHeapLimits::usage)
        .thenAccept(this::limit)
        .whenComplete((_, _) -> start());
  }

  private static CompletionStage<Usage> usage(ShardPartitions shard) {
    return CompletableFuture.completedStage(
        shard.logs().stream()
            .map(log -> new Usage(1, log.producers().heapBytes(), log.segments().heapBytes()))
            .reduce(Usage.NONE, Usage::plus));
  }

  private void limit(List<Usage> byShard) {
    Usage used = byShard.stream().reduce(Usage.NONE, Usage::plus);
    period = CheckPeriod.of(byShard.stream().mapToLong(Usage::logs).max().orElse(0));
    Allowance ofProducers = producers.allowance(used.logs(), used.producerBytes());
    Allowance ofSegments = segments.allowance(used.logs(), used.segmentBytes());
    partitions.orderAll(
        shard -> {
          for (PartitionLog log : shard.logs()) {
            log.producers().limitTo(ofProducers.from(log.producers().heapBytes()));
            log.segments().limitTo(ofSegments.from(log.segments().heapBytes()));
          }
        });
  }

  /** One share; warns when it becomes full. */
  private static final class Limit {
    private final long shareBytes;
    private final long minReservedBytes;
    private final String warning;
    private boolean isFull;

    Limit(long shareBytes, long minReservedBytes, String warning) {
      this.shareBytes = shareBytes;
      this.minReservedBytes = minReservedBytes;
      this.warning = warning;
    }

    Allowance allowance(long logs, long usedBytes) {
      long freeBytes = Math.max(0, shareBytes * 3 / 4 - usedBytes);
      if (freeBytes == 0 && !isFull) {
        LOG.warn(warning, usedBytes);
      }
      isFull = freeBytes == 0;
      return new Allowance(
          Math.max(minReservedBytes, shareBytes / 4 / Math.max(1, logs)), freeBytes);
    }
  }
}
