package io.barnabas.schedule;

import io.barnabas.broker.partition.Failure;
import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.observability.topics.ScheduleStatus;
import io.barnabas.observability.topics.ScheduleStatus.Entry;
import io.barnabas.protocol.schedule.ScheduleDetailsRequest;
import io.barnabas.protocol.schedule.ScheduleDetailsResponse;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.Subscription;
import io.barnabas.schedule.DueIndex.Hold;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the records of one schedule partition while this broker leads it. Confined to one shard.
 */
final class PartitionSchedule extends Subscription {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionSchedule.class);
  private static final int MAX_ROUND_RECORDS = 4_000;
  private static final int RECEIPT_BYTES_PER_RECORD = 32;
  private static final int MAX_RETRIED_RECORDS = 500;

  /** Consecutive failures before a warning is logged. A few are normal during a failover. */
  private static final int FAILURES_UNTIL_WARNING = 10;

  /** Under a steady flow, records wait this long to share a transaction. */
  private static final long ROUND_PAUSE_MS = 5;

  private static final long RETRY_MS = 10_000;
  private static final long MAX_SLEEP_MS = 10_000;
  private static final long OUTAGE_POLL_MS = 200;
  private static final long OVERDUE_MS = 1_000;
  private static final Backoff BACKOFF = new Backoff(20, 1_000);

  private static final long LOOKUP_WAIT_MS = 1_000;

  final OtherPartitions others;

  private final FinishedRecords finished;
  private final ScheduleContext context;
  private final Shard shard;
  private final PartitionLeader leader;
  private final ShardSchedules owner;
  private final TopicPartition name;
  private final LogScan scan;
  private final PendingRecords pending;
  private final DeliveryProducer producer;
  private final Tasks tasks;
  private final Task scanning;
  private final Task delivering;

  private long chargedBytes;

  private int roundRecords = MAX_ROUND_RECORDS;
  private int failures;
  private long retryAtNs;
  private long nextRoundNs;
  private long lastRetriedOffset = -1;
  private Target.Outage outage = Target.Outage.NONE;
  private boolean mayBeInTransaction;
  private boolean hasRetried;
  private boolean hasSummarized;
  private String scanProblem = "";
  private String deliveryProblem = "";
  private String refusal = "";

  PartitionSchedule(
      ScheduleContext context, Shard shard, PartitionLeader leader, ShardSchedules owner) {
    this.context = context;
    this.shard = shard;
    this.leader = leader;
    this.owner = owner;
    name = leader.log().topicPartition();
    Route route = Route.of(context.image().get(), name, Map.of());
    scan =
        new LogScan(
            leader,
            context.clock(),
            route,
            ScheduleSettings.hasKeyedIds(context.configsOf(name.topic())));
    pending = scan.pending;
    tasks = new Tasks(shard);
    producer = new DeliveryProducer(context, shard, tasks, route.transactionalId());
    others = new OtherPartitions(context, shard, tasks, owner.forLookups(), route, scan.placement);
    finished = new FinishedRecords(context, leader, scan);
    mayBeInTransaction = leader.log().logEndOffset() > leader.log().logStartOffset();
    nextRoundNs = shard.clock().monotonicNs();
    scanning = tasks.loop("schedule scan", BACKOFF, this::scan).runIn(0);
    delivering =
        tasks
            .loop(
                "scheduled delivery",
                BACKOFF,
                () -> Stages.attempt(this::deliver).exceptionally(Stages.recovery(this::onFailure)))
            .runIn(0);
    tasks.every(
        "schedule cleanup", context.config().storage().retentionCheckIntervalMs(), this::cleanUp);
    tasks.every(
        "schedule summary",
        Math.max(OUTAGE_POLL_MS, context.config().storage().cleanerBackoffMs()),
        () -> finished.considerSummary(() -> delivering.runWithin(0)));
  }

  @Override
  protected void onNews() {
    scanning.runWithin(0);
  }

  private CompletionStage<Long> scan() {
    disarm();
    leader.watch(this);
    scanProblem =
        context.memory().usedBytes() > shard.budget().heapBytes() * 0.6 && scan.isLoading()
            ? "its pending records do not fit into this broker's heap"
            : "";
    if (!scanProblem.isEmpty()) {
      return CompletableFuture.completedStage(BACKOFF.maxMs());
    }
    return (isBehind() ? scan.advance() : Stages.done())
        .handle(
            Stages.outcome(
                (_, failure) -> {
                  if (failure != null) {
                    scanProblem = messageOf(failure);
                    return BACKOFF.maxMs();
                  }
                  charge(tasks.isClosed() ? 0 : pending.heapBytes());
                  scan.wakeWaiters();
                  if (failures == 0 && !scan.isLoading()) {
                    delivering.runWithin(producer.isReady() ? pauseMs() : 0);
                  }
                  return isBehind() ? 0 : Task.IDLE;
                }));
  }

  private boolean isBehind() {
    return scan.position() < leader.log().highWatermark();
  }

  private void charge(long bytes) {
    context.memory().add(bytes - chargedBytes);
    chargedBytes = bytes;
  }

  private long pauseMs() {
    long nowMs = scan.nowMs();
    long untilDueMs =
        Math.min(
                pending.index.earliestMs(),
                nowMs + (pending.index.count(Hold.OUTAGE) > 0 ? OUTAGE_POLL_MS : MAX_SLEEP_MS))
            - nowMs;
    long untilRetryMs = pending.index.count(Hold.REFUSED) == 0 ? MAX_SLEEP_MS : msUntil(retryAtNs);
    return pending.index.size() == 0
        ? Task.IDLE
        : Math.max(msUntil(nextRoundNs), Math.min(untilDueMs, untilRetryMs));
  }

  private long msUntil(long timeNs) {
    return Math.max(0, Math.ceilDiv(timeNs - shard.clock().monotonicNs(), 1_000_000));
  }

  private long nsAfter(long delayMs) {
    return shard.clock().monotonicNs() + TimeUnit.MILLISECONDS.toNanos(delayMs);
  }

  /**
   * Runs the next step of delivery. Earlier leaders must be fenced first, so that the log contains
   * all their deliveries. Each round then takes the time before it reads the high watermark, so
   * that it sees every cancellation acknowledged before that time.
   */
  private CompletionStage<Long> deliver() {
    if (!producer.isReady() && (mayBeInTransaction || pending.index.size() > 0)) {
      return producer
          .initialize()
          .thenApply(
              _ -> {
                mayBeInTransaction = false;
                return 0L;
              });
    }
    if (scan.isLoading()) {
      return CompletableFuture.completedStage(BACKOFF.maxMs());
    }
    if (pending.index.count(Hold.OUTAGE) > 0) {
      var _ = currentTarget();
    }
    // Parts of a summary take turns with deliveries.
    TopicImage topic = context.image().get().topics().find(leader.log().identity().topicId());
    hasSummarized =
        finished.hasRangeToWrite() && producer.isReady() && (!hasSummarized || pauseMs() > 0);
    if (hasSummarized && topic != null) {
      mayBeInTransaction = true;
      return finished
          .writeRange(producer, topic, shard.clock().wallMs())
          .thenRun(() -> mayBeInTransaction = false)
          .thenApply(_ -> 0L);
    }
    if (pauseMs() > 0) {
      failures = 0;
      deliveryProblem = "";
      return CompletableFuture.completedStage(pauseMs());
    }
    return owner
        .inTurn(
            () -> {
              long startNs = shard.clock().monotonicNs();
              return scan.reached(leader.log().highWatermark())
                  .thenCompose(
                      _ ->
                          deliverDue(
                              scan.nowMs()
                                  - Math.ceilDiv(
                                      shard.clock().monotonicNs() - startNs, 1_000_000)));
            })
        .thenApply(
            _ -> {
              failures = 0;
              return finished.hasRangeToWrite() ? 0 : Math.max(1, pauseMs());
            });
  }

  /**
   * Returns the target. If its set of unavailable partitions has changed, first releases the
   * records held for the outage, so that later records do not overtake them.
   */
  private Target currentTarget() {
    Target target =
        owner.targetOf(
            context.image().get(), ScheduleSettings.targetIn(context.configsOf(name.topic())));
    if (!target.outage().equals(outage)) {
      outage = target.outage();
      pending.index.releaseAll(Hold.OUTAGE);
    }
    return target;
  }

  /**
   * Picks rejected records round-robin, so that permanent rejections do not block other retries.
   */
  private List<Entry> nextRetries(int limit) {
    List<Entry> next = pending.index.refusedAfter(lastRetriedOffset, limit);
    retryAtNs = nsAfter(RETRY_MS);
    return next.isEmpty() ? pending.index.refusedAfter(-1, limit) : next;
  }

  private CompletionStage<Void> deliverDue(long timeMs) {
    Target target = currentTarget();
    int limit =
        Math.clamp(
            leader.log().config().messages().maxBytes() / RECEIPT_BYTES_PER_RECORD,
            1,
            roundRecords);
    List<Entry> due = pending.index.due(timeMs, limit);
    boolean retries =
        pending.index.count(Hold.REFUSED) > 0
            && msUntil(retryAtNs) == 0
            && (due.isEmpty() || !hasRetried);
    hasRetried = retries;
    List<Entry> wanted = retries ? nextRetries(Math.min(limit, MAX_RETRIED_RECORDS)) : due;
    ClusterImage image = context.image().get();
    TopicImage source = image.topics().find(leader.log().identity().topicId());
    if (wanted.isEmpty() || source == null || tasks.isClosed()) {
      return Stages.done();
    }
    Route route = Route.of(image, name, context.configsOf(name.topic()));

    DeliveryRound round =
        new DeliveryRound(shard, leader.log(), route, target, scan.placement, wanted);
    return round
        .read()
        .thenCompose(
            _ -> {
              round
                  .leaveOut(outage.partitions())
                  .forEach(it -> pending.index.hold(it, Hold.OUTAGE, true));
              Target.require(!leader.lacksReplicas(), "the schedule partition is under min ISR");
              mayBeInTransaction = true;
              return round.deliver(producer, source);
            })
        .thenRun(() -> onDelivered(round, retries, due.size() == limit));
  }

  private void onDelivered(DeliveryRound round, boolean wasRetry, boolean hasBacklog) {
    mayBeInTransaction = false;
    deliveryProblem = "";
    long nowMs = scan.nowMs();
    for (Entry it : round.delivered) {
      pending.remove(it.offset());
      owner.onDelivered(Math.max(0, nowMs - it.dueMs()));
    }
    if (wasRetry || pending.index.count(Hold.REFUSED) == 0) {
      retryAtNs = nsAfter(wasRetry && !round.delivered.isEmpty() ? 0 : RETRY_MS);
    }
    round.refused.forEach(
        (offset, why) -> {
          pending.index.hold(offset, Hold.REFUSED, true);
          refusal = "offset %d: %s".formatted(offset, why);
        });
    if (wasRetry && !round.refused.isEmpty()) {
      lastRetriedOffset = Collections.max(round.refused.keySet());
    }
    if (!round.missing.isEmpty()) {
      LOG.error(
          "{} pending records of {} are no longer in its log, the first at offset {}",
          round.missing.size(),
          name,
          round.missing.getFirst());
      round.missing.forEach(pending::remove);
    }
    roundRecords = round.hasUnnamedRefusal ? 1 : Math.min(MAX_ROUND_RECORDS, 2 * roundRecords);
    nextRoundNs = nsAfter(hasBacklog ? 0 : ROUND_PAUSE_MS);
  }

  /**
   * Returns the back-off after a failure. After an abort, the round size restarts at one record, so
   * that a persistent failure does not fill the target with aborted records.
   */
  private long onFailure(Throwable failure) {
    if (tasks.isClosed()) {
      return Task.IDLE;
    }
    deliveryProblem = messageOf(failure);
    if (failures == FAILURES_UNTIL_WARNING) {
      LOG.warn("Scheduled records are held back in the {}", problem());
    } else {
      LOG.debug("Scheduled records are held back in the {}", problem());
    }
    if (mayBeInTransaction) {
      producer.reset();
      roundRecords = 1;
    }
    return BACKOFF.pauseMs(++failures, shard.randomness());
  }

  private static String messageOf(Throwable failure) {
    return String.valueOf(Failure.of(failure).message());
  }

  private void cleanUp() {
    finished.deletePrefix();
    if (!mayBeInTransaction && producer.isReady()) {
      producer.brokers.close();
    }
  }

  void onImage(ClusterImage before, ClusterImage after) {
    producer.brokers.onImage(before, after);
  }

  ScheduleStatus status(ScheduleStatus.Query query) {
    long nowMs = scan.nowMs();
    List<Entry> next =
        pending.index.contains(query.offset())
            ? List.of(new Entry(pending.index.dueMs(query.offset()), query.offset()))
            : pending.index.first(query.fromMs(), query.count()).stream()
                .sorted(Entry.ORDER)
                .limit(query.count())
                .toList();
    return new ScheduleStatus(
        pending.count(),
        scan.isLoading() ? 0 : pending.index.countDue(nowMs - OVERDUE_MS),
        scan.isLoading(),
        problem(),
        next);
  }

  boolean isLoading() {
    return scan.isLoading();
  }

  /**
   * Another leader gets details only of the whole log, including what was acknowledged with acks=1.
   * Empty if that takes too long.
   */
  CompletionStage<Optional<ScheduleDetailsResponse>> details(ScheduleDetailsRequest request) {
    others.note(request.fromPartition(), request.placement());
    long end = request.fromPartition() < 0 ? 0 : leader.log().logEndOffset();
    CompletableFuture<Void> waited = new CompletableFuture<>();
    Stages.forward(scan.isLoading() ? Stages.done() : scan.reached(end), waited);
    if (!waited.isDone()) {
      Stages.runAfter(
          waited, shard.timers().schedule(LOOKUP_WAIT_MS, () -> waited.complete(null))::cancel);
    }
    return waited.thenApply(
        _ ->
            Optional.of(request)
                .filter(_ -> scan.position() >= end && !tasks.isClosed())
                .map(scan::details));
  }

  String problem() {
    String refused =
        pending.index.count(Hold.REFUSED) == 0
            ? ""
            : "the target refuses some records, which stay pending (%d in all). The latest is at %s"
                .formatted(pending.index.count(Hold.REFUSED), refusal);
    return Stream.of(
            scanProblem,
            deliveryProblem,
            pending.index.count(Hold.OUTAGE) == 0
                ? ""
                : "these partitions of the target are offline or under min ISR: "
                    + outage.partitions().stream().limit(10).toList(),
            refused,
            pending.count() == 0 ? "" : context.clock().problem())
        .filter(it -> !it.isEmpty())
        .findFirst()
        .map(
            it ->
                "delivery from %s to %s: %s"
                    .formatted(
                        name, ScheduleSettings.targetIn(context.configsOf(name.topic())), it))
        .orElse("");
  }

  void close() {
    cancel();
    tasks.close();
    scan.close();
    producer.close(mayBeInTransaction);
    charge(0);
  }
}
