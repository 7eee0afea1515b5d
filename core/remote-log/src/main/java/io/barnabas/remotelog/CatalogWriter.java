package io.barnabas.remotelog;

import static io.barnabas.environment.Stages.recovery;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogException;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.segment.Segment;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.CatalogScan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the bucket in step with a leader's log. Two concurrent leaders are safe: each uploads only
 * stable records, under its own keys, and the store accepts only one catalog per number.
 */
final class CatalogWriter {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogWriter.class);

  private final TieredLog log;
  private final PartitionLog local;
  private final RemoteTask task;
  private final LogBackup backup;
  private final ObjectRepair repair;
  private final SeedSource seedSource;

  /**
   * Bounds the first comparison with the catalog, which cannot hold records appended since the
   * election.
   */
  private long comparableEnd;

  /** Whether the log has the latest catalog, judging by the results of this writer's requests. */
  private boolean isCurrent;

  /** Whether a failed upload or a former leader may have left objects under the next number. */
  private boolean mayHaveRivals = true;

  /** Whether the bucket's inventory may be out of date, and (next field) is known not to be. */
  private boolean mustRegister;

  private boolean isRegistered;
  private long generation;

  /** Whether the followers have ended tiering. Switching it on again starts a new writer. */
  private enum Peers {
    UNASKED,
    ASKED,
    PENDING,
    ENDED
  }

  private Peers peers = Peers.UNASKED;

  CatalogWriter(TieredLog log, RemoteTask task) {
    this.log = log;
    this.local = log.local();
    this.task = task;
    comparableEnd = local.logEndOffset();
    backup = new LogBackup(log, task);
    repair = new ObjectRepair(log, this);
    seedSource = new SeedSource(log, this);
  }

  boolean isCurrent() {
    return isCurrent;
  }

  LogBackup backup() {
    return backup;
  }

  SeedSource seedSource() {
    return seedSource;
  }

  Optional<String> trouble() {
    return repair.trouble();
  }

  private Catalog head() {
    return log.summary().head();
  }

  private long commonEnd(Catalog catalog) {
    return log.commonEnd(catalog, Math.min(comparableEnd, local.writtenOffset()));
  }

  /**
   * Runs one round, and completes with whether another should follow at once.
   *
   * @param due the offset below which local retention would delete segments
   */
  CompletionStage<Boolean> round(long due, boolean isWanted) {
    LogCut cut = backup.cut().filter(it -> it.isStarted).orElse(null);
    LogCut.Order order = cut == null ? null : cut.order;
    if (cut == null || order == null) {
      return update(due, isWanted);
    }
    if (cut.endOffset > 0 && (!isCurrent || generation < order.generation())) {
      return update(due, true).thenApply(_ -> true);
    }
    if (cut.checksObjects) {
      cut.checksObjects = false;
      return repair.run().thenApply(_ -> true);
    }
    if (cut.unlistedOffset < head().endOffset()) {
      return repair.listFor(cut).thenApply(_ -> true);
    }
    backup.plan(cut, order.packs());
    return update(due, isWanted)
        .thenCompose(
            hasMore ->
                hasMore || !cut.isOpen() ? completedStage(true) : backup.pack(cut, order.packs()));
  }

  private RemoteRetention retention() {
    return new RemoteRetention(log, backup.cut(), backup.mergeEnd() > uploadStart(head()));
  }

  /**
   * Runs any work that is due. Uploads stop at a pending restore point's last stable offset,
   * because the point needs the later records on the local disk.
   */
  private CompletionStage<Boolean> update(long due, boolean isWanted) {
    return uploadEnd(due)
        .thenApply(end -> Math.min(end, backup.cut().map(it -> it.stableOffset).orElse(end)))
        .thenCompose(
            end ->
                expiredEnd()
                    .thenCompose(
                        expired -> {
                          boolean hasWork =
                              isWanted
                                  || log.lacksCheckpoint()
                                  || mustRegister
                                  || log.hasExpiredObjects()
                                  || commonEnd(head()) < head().endOffset()
                                  || retention().isDue()
                                  || end > uploadStart(head())
                                  || expired > log.startOffset()
                                  || backup.isOutdated()
                                  || (log.terms().purges()
                                      && (!isCurrent || log.summary().segments() > 0));
                          return hasWork
                              ? work(due, end, expired, isWanted)
                              : CompletableFuture.completedStage(false);
                        }));
  }

  /** Continues after a failed step, because a later step such as retention may fix the cause. */
  private CompletionStage<Boolean> work(long due, long end, long expired, boolean isWanted) {
    List<Throwable> failures = new ArrayList<>();
    long before = head().number();
    mustRegister |= log.lacksCheckpoint();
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
        .thenCompose(_ -> step(RemoteShard.Event.COPY_ERRORS, failures, register()))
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

  /**
   * Where uploads stop: after the sealed segments past the copy lag, or later for a backup or a new
   * replica.
   */
  private CompletionStage<Long> uploadEnd(long due) {
    RemoteTerms.Limits lag = log.terms().copyLag();
    long wanted = backup.mergeEnd();
    if (!log.terms().offloads()) {
      return CompletableFuture.completedStage(wanted);
    }
    return (lag.ms() == 0 || lag.bytes() == 0
            ? CompletableFuture.completedStage(Long.MAX_VALUE)
            : log.tier().endOfOffloadable(lag.ms(), lag.bytes()))
        .thenApply(
            eligible -> {
              long sealed = local.segments().floor(local.lastStableOffset()).baseOffset();
              return Math.max(
                  Math.min(eligible, sealed), due <= local.lastStableOffset() ? due : sealed);
            })
        .thenApply(end -> Math.max(end, Math.max(wanted, seedSource.tailEnd())));
  }

  private long uploadStart(Catalog catalog) {
    return Math.max(catalog.endOffset(), local.logStartOffset());
  }

  /**
   * The end of the local segments past the topic's retention, or 0 while remote segments remain.
   */
  private CompletionStage<Long> expiredEnd() {
    LogConfig.Retention limits = log.retention().limits();
    return retention().expires() && log.summary().segments() == 0
        ? log.tier().endOfExpired(limits.ms(), limits.bytes())
        : CompletableFuture.completedStage(0L);
  }

  /**
   * Reads the latest catalog, unless the known catalog can be trusted.
   *
   * @param needsProof forces the read, because local segments are about to be deleted or the
   *     catalog is in doubt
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
                  : task.latest().thenCompose(this::ownOr).thenCompose(this::reconcile);
            })
        .whenComplete((_, failure) -> isCurrent = failure == null);
  }

  /**
   * Prefers this replica's catalog after its cluster reclaims the bucket, because a restore may
   * have rewound the latest catalog. The replica's catalog covers everything that it has offloaded,
   * and stays complete as long as it exists in the bucket.
   */
  private CompletionStage<Catalog> ownOr(Catalog latest) {
    long written = latest.author().generation();
    if (!log.isTiered()
        || head().number() == 0
        || written >= generation
        || written <= head().author().generation()) {
      return completedStage(latest);
    }
    Attempt attempt = attemptAfter(latest);
    return ObjectStoreException.ifLost(
        log.objects()
            .catalog(head().author().attempt())
            .thenCompose(own -> commit(attempt, own))
            .thenCompose(_ -> task.latest()),
        _ -> completedStage(latest));
  }

  private CompletionStage<Void> reconcile(Catalog catalog) {
    Catalog.Author author = catalog.author();
    if (author.isAfter(generation, task.leaderEpoch())) {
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
   * Truncates the catalog where this log diverges from it, or continues it after lost records. The
   * truncated segments and the old catalog stay in the bucket until retention removes them.
   */
  private CompletionStage<Void> cut(Catalog catalog, long start, long common) {
    LOG.warn(
        "Partition {} matches remote storage only up to offset {} of {}, and continues at offset {}: {}. The old catalog is kept as {}*.diverged",
        local.topicPartition(),
        common,
        catalog.endOffset(),
        Math.max(common, local.logStartOffset()),
        catalog.author().generation() < generation && common >= local.logStartOffset()
            ? "an earlier owner of the bucket wrote the rest, and this log replaces it"
            : "records were lost, as in an unclean election",
        log.objects().dataPrefix());
    return truncate(catalog, start, common);
  }

  CompletionStage<Void> truncate(Catalog catalog, long start, long common) {
    Attempt attempt = attemptAfter(catalog);
    String aside = log.objects().key(attempt, common, CatalogScan.DIVERGED);
    long resumed = Math.max(common, local.logStartOffset());
    CompletionStage<Void> kept = log.remote().store().put(aside, catalog.encode());
    if (common <= start) {
      return kept.thenCompose(
          _ -> commit(attempt, catalog.emptyAt(start, catalog.expiredNumber())));
    }
    // Append an empty segment with the producer state, so that a new replica can start here.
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
    RemoteRetention retention = retention();
    if (log.terms().purges() && !log.isTiered()) {
      // Followers may still be downloading the records that they have skipped.
      return log.summary().segments() > 0 && havePeersEndedTiering() ? beginAnew() : Stages.done();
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

  /** Asks beside the rounds, because a silent peer would hold a round's permit for seconds. */
  private boolean havePeersEndedTiering() {
    Peers before = peers;
    if (before == Peers.UNASKED || before == Peers.PENDING) {
      peers = Peers.ASKED;
      Stages.onSuccess(log.havePeersEndedTiering(), have -> onPeersAnswer(have, before));
    }
    return before == Peers.ENDED;
  }

  private void onPeersAnswer(boolean haveEnded, Peers before) {
    peers = haveEnded ? Peers.ENDED : Peers.PENDING;
    if (haveEnded) {
      log.wake();
    } else if (before == Peers.UNASKED) {
      LOG.info(
          "Partition {} deletes its remote records when all its replicas are online and have ended tiering",
          local.topicPartition());
    }
  }

  /** Drops all segments. Restore points keep the previous catalog. */
  CompletionStage<Void> beginAnew() {
    return commit(attemptAfter(head()), head().emptyAt(local.logStartOffset(), head().number()));
  }

  /**
   * Uploads one local segment per round, so that partitions take turns and retention still deletes
   * in segment-sized steps.
   */
  private CompletionStage<Void> upload(long end) {
    if (backup.isOutdated()) {
      return beginAnew();
    }
    Attempt attempt = attemptAfter(head());
    long from = uploadStart(head());
    if (from >= end || from > head().endOffset()) {
      return Stages.done();
    }
    Segment following = local.segments().after(local.segments().floor(from));
    boolean isCompacted = local.config().retention().compact();
    long to = following == null || isCompacted ? end : Math.min(end, following.baseOffset());
    Catalog.Copy copy =
        head().extents().isEmpty() && (isCompacted || local.cleanedOffset() > 0)
            ? new Catalog.Copy(log.remote().shard().clock().wallMs(), local.cleanedOffset())
            : head().copy();
    return log.catalog()
        .thenCompose(catalog -> append(attempt, catalog.as(copy), from, to))
        .thenCompose(
            next ->
                backup.mayMissTombstone(copy, from)
                    ? failedStage(new LogException.Unavailable("the log was compacted meanwhile"))
                    : commit(attempt, next));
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
        .thenApply(segment -> catalog.append(List.of(segment), local.leaderEpochs()));
  }

  private Attempt attemptAfter(Catalog catalog) {
    return new Attempt(catalog.number() + 1, log.remote().shard().randomness().nextLong());
  }

  private CompletionStage<Void> commit(Attempt attempt, Catalog changed) {
    task.requireCurrent();
    mustRegister |= log.isTiered() && !isRegistered;
    var author =
        new Catalog.Author(
            attempt, generation, task.leaderEpoch(), log.remote().shard().clock().wallMs());
    // Check ownership again, because a restore may have taken over the bucket during the upload.
    return log.remote()
        .generation()
        .thenCompose(_ -> log.objects().fold(changed.by(author)))
        .thenCompose(
            next ->
                (log.keepsHistory() ? log.objects().commitBeside(next) : log.objects().commit(next))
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

  /** Ignores failures, because leftover objects are deleted when their number expires. */
  private CompletionStage<Void> deleteRivals(Catalog committed) {
    return Stages.settled(log.objects().deleteRivals(committed.author().attempt(), ""));
  }

  private CompletionStage<Void> register() {
    if (!mustRegister) {
      return Stages.done();
    }
    task.requireCurrent();
    boolean hasCatalog = head().number() > 0;
    return log.objects()
        .register(hasCatalog)
        .thenRun(
            () -> {
              mustRegister = false;
              isRegistered = hasCatalog;
            });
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
