package io.barnabas.replication.remote;

import static io.barnabas.environment.task.Stages.recovery;

import io.barnabas.environment.task.Stages;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogException;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.segment.Segment;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the bucket in step with a leader's log. Two leaders are safe: both upload only stable
 * records under their own names, and of two catalogs with one number the store takes one.
 */
final class CatalogWriter {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogWriter.class);

  /** What a remote segment weighs beyond its bytes, as a restore reads each by itself. */
  private static final int SEGMENT_COST_BYTES = 64 << 10;

  private static final int SLACK_BYTES = 4 << 20;

  private final TieredLog log;
  private final PartitionLog local;
  private final RemoteTask task;

  /** Until the first comparison, nothing appended since the election can be in the bucket. */
  private long comparableEnd;

  /** Whether the log has the latest catalog, as far as its own writes tell. */
  private boolean isCurrent;

  /** Whether a failed or deposed upload may have left objects under the next number. */
  private boolean mayHaveRivals = true;

  private long generation;

  /** Fixed between wakes, or a busy partition would upload ever smaller segments. */
  private long backupEnd;

  private long nextBackupNs = Long.MIN_VALUE;

  CatalogWriter(TieredLog log, RemoteTask task) {
    this.log = log;
    this.local = log.local();
    this.task = task;
    comparableEnd = local.logEndOffset();
  }

  boolean isCurrent() {
    return isCurrent;
  }

  void onWake() {
    long nowNs = log.remote().nowNs();
    if (nowNs >= nextBackupNs && backupEnd != local.lastStableOffset()) {
      backupEnd = local.lastStableOffset();
      nextBackupNs = nowNs + log.remote().host().backupIntervalMs() * 1_000_000;
    }
  }

  private Catalog head() {
    return log.summary().head();
  }

  private long commonEnd(Catalog catalog) {
    return log.commonEnd(catalog, Math.min(comparableEnd, local.writtenOffset()));
  }

  /**
   * Completes with whether more is to be done at once.
   *
   * @param due local retention would delete all below it
   */
  CompletionStage<Boolean> round(long due, boolean isWanted) {
    return uploadEnd(due)
        .thenCompose(
            end ->
                expiredEnd()
                    .thenCompose(
                        expired -> {
                          boolean hasWork =
                              isWanted
                                  || log.lacksCheckpoint()
                                  || log.hasExpiredObjects()
                                  || commonEnd(head()) < head().endOffset()
                                  || new RemoteRetention(log).isDue()
                                  || end > uploadStart(head())
                                  || expired > log.startOffset()
                                  || isOutdatedCopy()
                                  || (log.terms().purges()
                                      && (!isCurrent || log.summary().segments() > 0));
                          return hasWork
                              ? work(due, end, expired, isWanted)
                              : CompletableFuture.completedStage(false);
                        }));
  }

  /** A step that fails does not hold up the others: retention may be what cures it. */
  private CompletionStage<Boolean> work(long due, long end, long expired, boolean isWanted) {
    List<Throwable> failures = new ArrayList<>();
    long before = head().number();
    return step(
            RemoteShard.Event.COPY_ERRORS,
            failures,
            refresh(isWanted || Math.max(due, expired) > local.logStartOffset()))
        .thenCompose(
            _ ->
                step(
                    RemoteShard.Event.DELETE_ERRORS,
                    failures,
                    task.offload(due).thenCompose(_ -> expire(expired))))
        .thenCompose(_ -> step(RemoteShard.Event.COPY_ERRORS, failures, upload(end)))
        .thenCompose(_ -> failures.isEmpty() ? task.offload(due) : Stages.done())
        .thenCompose(_ -> step(RemoteShard.Event.DELETE_ERRORS, failures, sweep()))
        .thenCompose(
            _ ->
                failures.isEmpty()
                    ? CompletableFuture.completedStage(
                        head().number() != before || log.hasExpiredObjects())
                    : CompletableFuture.failedStage(failures.getFirst()));
  }

  private CompletionStage<Void> step(
      RemoteShard.Event error, List<Throwable> failures, CompletionStage<Void> step) {
    return step.exceptionallyCompose(
        recovery(
            failure -> {
              task.requireCurrent();
              log.count(error, 1);
              failures.add(failure);
              mayHaveRivals = true;
              return isCurrent ? Stages.done() : CompletableFuture.failedStage(failure);
            }));
  }

  /** The end of the sealed segments beyond the copy lag, or of all that a backup wants. */
  private CompletionStage<Long> uploadEnd(long due) {
    RemoteTerms.Limits lag = log.terms().copyLag();
    long wanted = log.terms().isBackedUp() ? backupEnd : 0;
    if (!log.terms().offloads()) {
      return CompletableFuture.completedStage(wanted);
    }
    return (lag.ms() == 0 || lag.bytes() == 0
            ? CompletableFuture.completedStage(Long.MAX_VALUE)
            : log.tier().endOfExpired(lag.ms(), lag.bytes()))
        .thenApply(
            eligible -> {
              long sealed = local.segments().floor(local.lastStableOffset()).baseOffset();
              return Math.max(
                  Math.min(eligible, sealed), due <= local.lastStableOffset() ? due : sealed);
            })
        .thenApply(end -> Math.max(end, wanted));
  }

  private long uploadStart(Catalog catalog) {
    return Math.max(catalog.endOffset(), local.logStartOffset());
  }

  /** Once the bucket has nothing left, the topic's retention goes on in the local segments. */
  private CompletionStage<Long> expiredEnd() {
    LogConfig.Retention limits = local.config().retention();
    return log.isTiered() && log.summary().segments() == 0
        ? log.tier().endOfExpired(limits.ms(), limits.bytes())
        : CompletableFuture.completedStage(0L);
  }

  /**
   * @param needsProof whether local segments are about to go, or the catalog is in doubt
   */
  private CompletionStage<Void> refresh(boolean needsProof) {
    boolean isTrusted = isCurrent && !needsProof && !mayHaveRivals && !log.lacksCheckpoint();
    return log.remote()
        .generation()
        .thenCompose(
            confirmed -> {
              boolean isSameOwner = generation == confirmed;
              generation = confirmed;
              return isTrusted && isSameOwner
                  ? Stages.done()
                  : task.latest().thenCompose(this::reconcile);
            })
        .whenComplete((_, failure) -> isCurrent = failure == null);
  }

  private CompletionStage<Void> reconcile(Catalog catalog) {
    Catalog.Author author = catalog.author();
    if (author.generation() > generation
        || (author.generation() == generation && author.leaderEpoch() > task.leaderEpoch())) {
      throw new RefusedException(
          ErrorCode.FENCED_LEADER_EPOCH,
          author.generation() > generation
              ? "a restored cluster has taken the bucket over"
              : "the bucket was written in the later leader epoch " + author.leaderEpoch());
    }
    long common = Math.min(commonEnd(catalog), log.credibleEnd(catalog, generation));
    long start = task.startWith(catalog, common);
    boolean hasGap = start < common && common < local.logStartOffset();
    return (mayHaveRivals && catalog.number() > 0 ? deleteRivals(catalog) : Stages.done())
        .thenCompose(
            _ ->
                common < catalog.endOffset() || hasGap
                    ? cut(catalog, start, common)
                    : task.adopt(catalog, common))
        .thenRun(() -> comparableEnd = Long.MAX_VALUE);
  }

  /**
   * Ends the catalog where this log has other records, or goes on behind a loss. What is cut off
   * stays in the bucket, with the old catalog, until retention passes it.
   */
  private CompletionStage<Void> cut(Catalog catalog, long start, long common) {
    Attempt attempt = attemptAfter(catalog);
    String aside = log.objects().key(attempt, common, ".diverged");
    long resumed = Math.max(common, local.logStartOffset());
    LOG.warn(
        "Partition {} matches remote storage up to offset {} of {}, and goes on at {}: records were lost, as in an unclean election. The old catalog is kept as {}",
        local.topicPartition(),
        common,
        catalog.endOffset(),
        resumed,
        aside);
    CompletionStage<Void> kept = log.remote().store().put(aside, catalog.encode());
    if (common <= start) {
      return kept.thenCompose(
          _ -> commit(attempt, catalog.emptyAt(start, catalog.expiredNumber())));
    }
    // An empty segment has the producer state, by which a new replica can begin here.
    return kept.thenCompose(
            _ ->
                log.objects()
                    .unfold(
                        catalog,
                        catalog.extents().stream()
                            .filter(it -> it.endOffset() >= common)
                            .findFirst()
                            .orElseThrow()))
        .thenCompose(unfolded -> append(attempt, unfolded.truncatedTo(common), resumed, resumed))
        .thenCompose(next -> commit(attempt, next));
  }

  private CompletionStage<Void> expire(long expired) {
    RemoteRetention retention = new RemoteRetention(log);
    if (log.terms().purges() && !log.isTiered()) {
      return log.summary().segments() == 0
          ? Stages.done()
          : commit(attemptAfter(head()), head().emptyAt(local.logStartOffset(), head().number()));
    }
    if (log.summary().segments() == 0
        && expired > Math.max(log.startOffset(), head().startOffset())) {
      return commit(attemptAfter(head()), head().startingAt(expired));
    }
    return !retention.isDue()
        ? Stages.done()
        : log.catalog()
            .thenCompose(retention::apply)
            .thenCompose(next -> commit(attemptAfter(next), next));
  }

  /**
   * The backup of a compacted log is replaced when it has outgrown the log, or when the cleaner may
   * have removed a tombstone that it never got.
   */
  private boolean isOutdatedCopy() {
    Catalog.Summary known = log.summary();
    return log.terms().isBackedUp()
        && !log.isTiered()
        && local.config().retention().compact()
        && known.segments() > 0
        && local.lastStableOffset() >= Math.max(head().endOffset(), local.cleanedOffset())
        && (local.cleanedOffset() > head().endOffset()
            || known.sizeBytes() + known.segments() * SEGMENT_COST_BYTES
                > 2 * local.sizeBytes() + SLACK_BYTES);
  }

  /** One local segment a round, so that partitions take turns and retention keeps its grain. */
  private CompletionStage<Void> upload(long end) {
    Attempt attempt = attemptAfter(head());
    long from = uploadStart(head());
    if (isOutdatedCopy()) {
      long start = Math.max(head().startOffset(), local.logStartOffset());
      return append(
              attempt,
              head().emptyAt(start, head().number()),
              start,
              Math.max(start, local.lastStableOffset()))
          .thenCompose(next -> commit(attempt, next));
    }
    if (from >= end || from > head().endOffset()) {
      return Stages.done();
    }
    Segment following = local.segments().after(local.segments().floor(from));
    long to =
        following == null || local.config().retention().compact()
            ? end
            : Math.min(end, following.baseOffset());
    return log.catalog()
        .thenCompose(catalog -> append(attempt, catalog, from, to))
        .thenCompose(next -> commit(attempt, next));
  }

  private CompletionStage<Catalog> append(Attempt attempt, Catalog catalog, long from, long to) {
    Runnable requireStable =
        () -> {
          task.requireCurrent();
          if (local.lastStableOffset() < to) {
            throw new LogException.Unavailable("the log was opened again");
          }
        };
    return new SegmentUpload(log, attempt, from, to, requireStable)
        .run()
        .thenCompose(
            segment -> {
              Catalog next = catalog.append(List.of(segment), local.leaderEpochs());
              long end = from < to && mayBeCleanedBeyond(to) ? local.lastStableOffset() : to;
              return segment.endOffset() >= end
                  ? CompletableFuture.completedStage(next)
                  : append(attempt, next, segment.endOffset(), end);
            });
  }

  /** A copy that ended there would lack the keys whose latest record comes later. */
  private boolean mayBeCleanedBeyond(long offset) {
    return local.config().retention().compact()
        && local.segments().floor(local.lastStableOffset()).baseOffset() > offset;
  }

  private Attempt attemptAfter(Catalog catalog) {
    return new Attempt(catalog.number() + 1, log.remote().shard().randomness().nextLong());
  }

  private CompletionStage<Void> commit(Attempt attempt, Catalog changed) {
    task.requireCurrent();
    var author =
        new Catalog.Author(
            attempt, generation, task.leaderEpoch(), log.remote().shard().clock().wallMs());
    // An upload may take long enough for a restore to take the bucket.
    return log.remote()
        .generation()
        .thenCompose(_ -> log.objects().fold(changed.by(author)))
        .thenCompose(
            next ->
                log.objects()
                    .commit(next)
                    .thenCompose(
                        isCommitted -> {
                          if (!isCommitted) {
                            throw new LogException.Unavailable("the catalog has changed");
                          }
                          return task.adopt(next, next.endOffset());
                        }))
        .whenComplete((_, failure) -> isCurrent = failure == null)
        .thenCompose(_ -> mayHaveRivals ? deleteRivals(head()) : Stages.done())
        .thenRun(() -> mayHaveRivals = false);
  }

  /** What can't be deleted now expires with its number. */
  private CompletionStage<Void> deleteRivals(Catalog committed) {
    return Stages.settled(log.objects().deleteRivals(committed.author().attempt(), ""));
  }

  private CompletionStage<Void> sweep() {
    if (!log.hasExpiredObjects()) {
      return Stages.done();
    }
    Catalog catalog = head();
    log.count(RemoteShard.Event.DELETE_REQUESTS, 1);
    return log.objects()
        .deleteExpired(catalog)
        .thenCompose(
            isDone -> {
              task.requireCurrent();
              return isDone ? log.save(null, 0, catalog.expiredNumber()) : Stages.done();
            });
  }
}
