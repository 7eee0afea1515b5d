package io.barnabas.broker.cluster;

import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.Shard;
import io.barnabas.log.PartitionLog;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the producer state of all partitions within its share of the heap, by telling each log
 * every second how far it may grow. A quarter of the share is reserved in equal parts, so that
 * partitions with few producers go on while others are refused. On the home shard.
 */
final class ProducerStateLimit {
  private static final Logger LOG = LoggerFactory.getLogger(ProducerStateLimit.class);
  private static final long CHECK_EVERY_MS = 1_000;

  /** Room for some ten producers, however many partitions there are. */
  private static final long MIN_RESERVED_BYTES = 256;

  private final Shard home;
  private final Partitions partitions;
  private final long shareBytes;
  private boolean isFull;

  ProducerStateLimit(Shard home, Partitions partitions) {
    this.home = home;
    this.partitions = partitions;
    shareBytes = home.budget().of(ResourceBudget.Share.PRODUCER_STATE);
  }

  void start() {
    home.timers().schedule(CHECK_EVERY_MS, this::check);
  }

  private void check() {
    partitions
        .askAll(home, ProducerStateLimit::usage)
        .thenAccept(this::limit)
        .whenComplete((_, _) -> start());
  }

  private static CompletionStage<LongSummaryStatistics> usage(ShardPartitions shard) {
    return CompletableFuture.completedStage(
        shard.logs().stream().mapToLong(log -> log.producers().heapBytes()).summaryStatistics());
  }

  private void limit(List<LongSummaryStatistics> byShard) {
    LongSummaryStatistics used = new LongSummaryStatistics();
    byShard.forEach(used::combine);
    long freeBytes = Math.max(0, shareBytes * 3 / 4 - used.getSum());
    long reservedBytes =
        Math.max(MIN_RESERVED_BYTES, shareBytes / 4 / Math.max(1, used.getCount()));
    if (freeBytes == 0 && !isFull) {
      LOG.warn(
          "Producer state takes {} bytes: partitions with many producer ids refuse new ones. Reuse producers, lower producer.id.expiration.ms or raise the heap",
          used.getSum());
    }
    isFull = freeBytes == 0;
    partitions.orderAll(
        shard -> {
          for (PartitionLog log : shard.logs()) {
            log.producers()
                .limitTo(Math.max(reservedBytes, log.producers().heapBytes() + freeBytes));
          }
        });
  }
}
