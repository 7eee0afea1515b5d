package io.barnabas.broker.member;

import io.barnabas.broker.partition.ActivePartitions;
import io.barnabas.broker.partition.CheckPeriod;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.environment.Shard;
import io.barnabas.environment.StateMemory;
import io.barnabas.environment.Tasks;
import io.barnabas.metadata.controller.PartitionLimit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the heap used by partitions, producer state and segments for {@link StateMemory}, and
 * periodically sets how far each log may grow. On top of the limit, a quarter of the budget share
 * is reserved and split evenly, so that small partitions keep working while large partitions reject
 * writes. Confined to the home shard.
 */
final class LogHeapLimits {
  private static final Logger LOG = LoggerFactory.getLogger(LogHeapLimits.class);

  /** Each partition has room for about ten producers, however many partitions there are. */
  private static final long MIN_PRODUCER_BYTES = 256;

  /** Each partition has room for four segments, however many partitions there are. */
  private static final long MIN_SEGMENT_BYTES = 1_024;

  private final Shard home;
  private final Partitions partitions;
  private final StateMemory.Account replicas;
  private final int replicaBytes;
  private final Limit producers;
  private final Limit segments;

  LogHeapLimits(BrokerConfig config, Shard home, Partitions partitions) {
    this.home = home;
    this.partitions = partitions;
    replicaBytes = PartitionLimit.replicaBytes(config);
    StateMemory memory = home.stateMemory();
    replicas = memory.of(StateMemory.Kind.PARTITIONS);
    if (!config.cluster().isController()) {
      // Reserve the whole share: the controller that assigns partitions cannot see how much of it
      // this node has lent to other state.
      replicas.reserve(home.budget().of(Share.PARTITIONS));
    }
    producers =
        new Limit(
            memory.of(StateMemory.Kind.PRODUCER_IDS),
            home.budget().of(Share.PRODUCER_STATE),
            MIN_PRODUCER_BYTES,
            "Producer state takes {} bytes: partitions with many producer ids refuse new ones. Reuse producers, lower producer.id.expiration.ms or raise the heap");
    segments =
        new Limit(
            memory.of(StateMemory.Kind.SEGMENTS),
            home.budget().of(Share.SEGMENTS),
            MIN_SEGMENT_BYTES,
            "Segments take {} bytes of heap: partitions with many segments reject writes that need a new segment. Raise segment.ms or segment.bytes, lower the retention or raise the heap");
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

  void start(Tasks tasks) {
    long firstMs = CheckPeriod.of(0).ms();
    tasks.loop("log heap limits", Backoff.fixed(firstMs), this::check).runIn(firstMs);
  }

  private CompletionStage<Long> check() {
    return partitions.askAll(home, LogHeapLimits::usage).thenApply(this::limit);
  }

  private static CompletionStage<Usage> usage(ShardPartitions shard) {
    ActivePartitions.Totals totals = shard.active().measure();
    return CompletableFuture.completedStage(
        new Usage(totals.partitions(), totals.producerBytes(), totals.segmentBytes()));
  }

  /** Returns the pause before the next check. */
  private long limit(List<Usage> byShard) {
    Usage used = byShard.stream().reduce(Usage.NONE, Usage::plus);
    replicas.set(used.logs() * replicaBytes);
    Allowance ofProducers = producers.allowance(used.logs(), used.producerBytes());
    Allowance ofSegments = segments.allowance(used.logs(), used.segmentBytes());
    // A log keeps up to two earlier copies of its producers, which may take only spare room.
    boolean lacksRoom = ofProducers.freeBytes() < 2 * used.producerBytes();
    partitions.orderAll(
        shard ->
            shard
                .active()
                .limitBy(
                    log -> {
                      log.producers().limitTo(ofProducers.from(log.producers().heapBytes()));
                      if (lacksRoom) {
                        log.producers().forgetElections();
                      }
                      log.segments().limitTo(ofSegments.from(log.segments().heapBytes()));
                    }));
    return CheckPeriod.of(byShard.stream().mapToLong(Usage::logs).max().orElse(0)).ms();
  }

  /** The limit for one kind of state. Logs a warning when the limit is reached. */
  private static final class Limit {
    private final StateMemory.Account account;
    private final long shareBytes;
    private final long minReservedBytes;
    private final String warning;
    private boolean isFull;

    Limit(StateMemory.Account account, long shareBytes, long minReservedBytes, String warning) {
      this.account = account;
      this.shareBytes = shareBytes;
      this.minReservedBytes = minReservedBytes;
      this.warning = warning;
    }

    Allowance allowance(long logs, long usedBytes) {
      account.set(usedBytes);
      long limitBytes = account.limitBytes();
      long freeBytes = Math.max(0, limitBytes - usedBytes);
      if (freeBytes == 0 && !isFull) {
        LOG.warn(warning, usedBytes);
      }
      isFull = freeBytes == 0;
      long reservedBytes = Math.min(shareBytes, limitBytes) / 4 / Math.max(1, logs);
      return new Allowance(Math.max(minReservedBytes, reservedBytes), freeBytes);
    }
  }
}
