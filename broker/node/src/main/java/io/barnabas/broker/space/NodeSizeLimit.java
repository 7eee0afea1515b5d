package io.barnabas.broker.space;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.feature.BrokerServices;
import io.barnabas.broker.feature.NodeFeature;
import io.barnabas.broker.partition.CheckPeriod;
import io.barnabas.broker.partition.ReplicaStatus;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.broker.request.RequestHook;
import io.barnabas.broker.space.DeletionPlan.Cut;
import io.barnabas.broker.space.DeletionPlan.Loss;
import io.barnabas.broker.space.DeletionPlan.Piece;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.partition.LocalTier;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.segment.Segment;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.WholeLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the node's logs within {@code log.retention.node.bytes}. Confined to the home shard. */
public final class NodeSizeLimit implements NodeFeature {
  private static final Logger LOG = LoggerFactory.getLogger(NodeSizeLimit.class);
  private static final int CHECKS_PER_PERIOD = 4;

  /** Each round frees this fraction of the limit beyond the excess, so that rounds are rare. */
  private static final int MARGIN_DIVISOR = 50;

  /** Spared topics may pass the limit by themselves. The others still keep this fraction of it. */
  private static final int KEPT_DIVISOR = 10;

  /** The disk fills meanwhile, so older offsets have to do. They only call read records unread. */
  private static final long OFFSETS_WAIT_MS = 1_000;

  /** Asking for the offsets may take this fraction of the time. */
  private static final int OFFSETS_TIME_DIVISOR = 10;

  private final BrokerConfig config;
  private final NodeServices node;
  private final long limitBytes;
  private final Tasks tasks;
  private @Nullable BrokerServices services;
  private @Nullable OtherBrokers brokers;
  private Map<TopicPartition, Long> readOffsets = Map.of();
  private long nextFetchNs = Long.MIN_VALUE;

  private record Usage(long bytes, int logs) {}

  public NodeSizeLimit(BrokerConfig config, NodeServices node) {
    this.config = config;
    this.node = node;
    limitBytes = config.storage().nodeRetentionBytes();
    tasks = new Tasks(node.home());
  }

  @Override
  public List<RequestHook<?>> attach(BrokerServices broker) {
    services = broker;
    return List.of();
  }

  @Override
  public void start() {
    if (limitBytes >= 0 && services != null) {
      var all =
          new OtherBrokers(
              config, List.of(node.home()), services.toBrokers().apply(node.home()), node.image());
      brokers = all;
      var offsets = new ReadOffsets(node.home(), all, node.image());
      tasks.loop("node size limit", Backoff.fixed(1_000), () -> check(offsets)).runNow();
    }
  }

  @Override
  public void stop() {
    tasks.close();
    if (brokers != null) {
      brokers.close();
    }
  }

  private CompletionStage<Long> check(ReadOffsets offsets) {
    return node.partitions()
        .askAll(node.home(), it -> completedStage(usage(it)))
        .thenCompose(
            byShard -> {
              long bytes = byShard.stream().mapToLong(Usage::bytes).sum();
              long pauseMs =
                  CheckPeriod.of(byShard.stream().mapToInt(Usage::logs).max().orElse(0)).ms()
                      / CHECKS_PER_PERIOD;
              return bytes <= limitBytes
                  ? completedStage(pauseMs)
                  : refresh(offsets).thenCompose(_ -> shrink(bytes)).thenApply(_ -> pauseMs);
            });
  }

  private static Usage usage(ShardPartitions shard) {
    List<PartitionLog> logs = shard.logs();
    return new Usage(logs.stream().mapToLong(PartitionLog::sizeBytes).sum(), logs.size());
  }

  private CompletionStage<Void> refresh(ReadOffsets offsets) {
    long beganNs = node.home().clock().monotonicNs();
    if (beganNs < nextFetchNs) {
      return Stages.done();
    }
    nextFetchNs = Long.MAX_VALUE;
    CompletableFuture<Void> waited = new CompletableFuture<>();
    Stages.whenDone(
        Stages.attempt(offsets::fetch),
        (fetched, failure) -> {
          long nowNs = node.home().clock().monotonicNs();
          nextFetchNs =
              nowNs
                  + Math.min(TimeUnit.MINUTES.toNanos(1), (nowNs - beganNs) * OFFSETS_TIME_DIVISOR);
          if (failure == null) {
            readOffsets = fetched;
          } else {
            LOG.debug("The groups' offsets are not up to date", failure);
          }
          waited.complete(null);
        });
    Stages.runAfter(Stages.after(node.home(), OFFSETS_WAIT_MS), () -> waited.complete(null));
    return waited;
  }

  private CompletionStage<Void> shrink(long bytes) {
    return node.partitions()
        .askAll(node.home(), it -> completedStage(candidates(it)))
        .thenCompose(
            byShard -> {
              Map<TopicPartition, Cut> cuts =
                  DeletionPlan.of(
                      byShard.stream().flatMap(List::stream).toList(),
                      it -> readOffsets.getOrDefault(it, -1L),
                      bytes - limitBytes + limitBytes / MARGIN_DIVISOR,
                      limitBytes / KEPT_DIVISOR);
              return node.partitions()
                  .askAll(node.home(), it -> apply(it, cuts))
                  .thenApply(_ -> bytes - cuts.values().stream().mapToLong(Cut::bytes).sum());
            })
        .thenAccept(this::requireWithinLimit);
  }

  /** A task that keeps failing has a line in the log and in doctor, and an alert. */
  private void requireWithinLimit(long bytes) {
    if (bytes > limitBytes) {
      throw new RefusedException(
          ErrorCode.KAFKA_STORAGE_ERROR,
          "the logs hold %d bytes, more than log.retention.node.bytes=%d, and most of that is compacted, internal or not yet in the bucket. Raise the limit, or shrink those topics"
              .formatted(bytes, limitBytes));
    }
  }

  private static List<DeletionPlan.Log> candidates(ShardPartitions shard) {
    List<DeletionPlan.Log> logs = new ArrayList<>();
    for (ReplicaStatus replica : shard.replicas()) {
      WholeLog whole = replica.whole();
      PartitionLog log = whole.local();
      if (!log.config().retention().compact()
          && !log.topicPartition().topic().startsWith("__")
          && log.unavailable().isEmpty()) {
        logs.add(
            new DeletionPlan.Log(
                log.topicPartition(), piecesOf(log), whole.offloadableOffset(), whole.isTiered()));
      }
    }
    return logs;
  }

  private static List<Piece> piecesOf(PartitionLog log) {
    List<Piece> pieces = new ArrayList<>();
    for (Segment segment : log.segments().all()) {
      Segment next = log.segments().after(segment);
      long endOffset = next == null ? log.logEndOffset() : next.baseOffset();
      if (endOffset <= log.highWatermark() && segment.sizeBytes() > 0) {
        pieces.add(new Piece(endOffset, segment.sizeBytes()));
      }
    }
    return pieces;
  }

  private CompletionStage<Void> apply(ShardPartitions shard, Map<TopicPartition, Cut> cuts) {
    for (ReplicaStatus replica : shard.replicas()) {
      Cut cut = cuts.get(replica.log().topicPartition());
      WholeLog log = replica.whole();
      if (cut != null && log.isTiered()) {
        log.offloadBelow(cut.endOffset());
      } else if (cut != null) {
        String reason =
            "log.retention.node.bytes=%d takes %d bytes, %s"
                .formatted(
                    limitBytes,
                    cut.bytes(),
                    cut.loss() == Loss.READ
                        ? "which every group has read"
                        : "with records that may be unread");
        // Not awaited: a hung disk must not stop the others.
        Stages.watch(
            new LocalTier(log.local())
                .withoutDeleteDelay(() -> log.deleteSegmentsBelow(cut.endOffset(), reason)));
      }
    }
    return Stages.done();
  }
}
