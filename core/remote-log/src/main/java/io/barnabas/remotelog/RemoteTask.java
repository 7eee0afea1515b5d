package io.barnabas.remotelog;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.log.LogException;
import io.barnabas.log.partition.LocalTier;
import io.barnabas.log.retention.LogRetention;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.remotelog.catalog.Catalog;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a replica's remote storage work in rounds, for as long as its role lasts. A round first
 * checks local state for work, so an idle partition sends no requests. It then reads the catalog,
 * updates it if the replica leads, and deletes local segments that the catalog covers.
 */
final class RemoteTask {
  private static final Logger LOG = LoggerFactory.getLogger(RemoteTask.class);
  private static final long MS = 1_000_000;
  private static final long CONFIRM_DELAY_MS = 500;
  private static final long MAX_POLL_MS = 3_600_000;

  private final TieredLog log;
  private final RemoteShard remote;
  private final int leaderEpoch;
  private final @Nullable CatalogWriter writer;
  private final Supplier<CompletionStage<Void>> beforeUpload;
  private final Task rounds;
  private final TieringEnd ending;
  private boolean isWoken;
  private boolean isEnded;
  private boolean isAskedToConfirm;
  private long earlyOffset;

  /** Whether this round offloads more than the local retention asks for. */
  private boolean isEarly;

  private @Nullable String trouble;
  private @Nullable String heldMove;

  // A replica waiting for an upload polls with back-off while its log and catalog are unchanged.
  private long polledState = -1;
  private long polledSinceNs;
  private long nextPollNs;

  RemoteTask(TieredLog log, int leaderEpoch, Supplier<CompletionStage<Void>> beforeUpload) {
    this.beforeUpload = beforeUpload;
    this.log = log;
    this.remote = log.remote();
    this.leaderEpoch = leaderEpoch;
    writer = leaderEpoch == TieredLog.FOLLOWING ? null : new CatalogWriter(log, this);
    ending = new TieringEnd(log, this);
    rounds = remote.tasks().loop("remote storage", remote.backoff(), this::run);
    rounds.mayTake(Long.MAX_VALUE); // a round may wait for permits and for the quota
  }

  int leaderEpoch() {
    return leaderEpoch;
  }

  Optional<String> trouble() {
    return Optional.ofNullable(trouble)
        .or(() -> Optional.ofNullable(heldMove))
        .or(ending::trouble)
        .or(() -> Optional.ofNullable(writer).flatMap(CatalogWriter::trouble));
  }

  /** Notes why this replica holds up its reassignment, or null if it no longer does. */
  void noteHeldMove(@Nullable String cause) {
    if (cause != null && heldMove == null) {
      LOG.warn("The reassignment of {} waits: {}", log.local().topicPartition(), cause);
    }
    heldMove = cause;
  }

  /** The leader's backup state; empty for a follower. */
  Optional<LogBackup> backup() {
    return Optional.ofNullable(writer).map(CatalogWriter::backup);
  }

  Optional<SeedSource> seedSource() {
    return Optional.ofNullable(writer).map(CatalogWriter::seedSource);
  }

  void runNow() {
    rounds.runNow();
  }

  void end() {
    isEnded = true;
    rounds.cancel();
    backup().flatMap(LogBackup::cut).ifPresent(it -> it.giveUp("its leader has changed"));
  }

  void requireCurrent() {
    if (isEnded) {
      throw new LogException.Unavailable("the replica's role has changed");
    }
  }

  boolean confirm() {
    if (!isAskedToConfirm) {
      isAskedToConfirm = true;
      remote.tasks().timer("remote storage check", log::wake).runIn(CONFIRM_DELAY_MS);
    }
    return writer != null && writer.isCurrent();
  }

  /** Requests a round, without shortening a back-off. */
  void wake() {
    isWoken = true;
    if (!rounds.isActive()) {
      rounds.runNow();
    }
  }

  private CompletionStage<Long> run() {
    isWoken = false;
    Supplier<CompletionStage<Boolean>> work =
        () -> remote.store().here(Stages.done()).thenCompose(_ -> round());
    // The replica's check needs a permit too, so it must not run inside the round.
    CompletionStage<Boolean> round =
        (writer == null ? Stages.done() : beforeUpload.get())
            .thenCompose(_ -> remote.rounds().run(work));
    Stages.onFailure(round, this::note);
    return round.thenApply(this::onRound);
  }

  private long onRound(boolean hasMore) {
    if (trouble != null && !isEnded) {
      LOG.info("Partition {} uses remote storage again", log.local().topicPartition());
    }
    trouble = null;
    return hasMore || isWoken ? 0 : Task.IDLE;
  }

  /** Records a failure, unless the log was merely moved, truncated or trimmed during the round. */
  void note(Throwable cause) {
    if (isEnded
        || cause instanceof LogException.Unavailable
        || cause instanceof LogException.OffsetOutOfRange) {
      return;
    }
    if (trouble == null) {
      LOG.warn(
          "Partition {} can't use remote storage: {}", log.local().topicPartition(), textOf(cause));
    } else {
      backup().flatMap(LogBackup::cut).ifPresent(it -> it.giveUp(textOf(cause)));
    }
    trouble = textOf(cause);
  }

  static String textOf(Throwable cause) {
    return cause instanceof ObjectStoreException || cause instanceof RefusedException
        ? String.valueOf(cause.getMessage())
        : cause.toString();
  }

  /** Runs one round, and completes with whether another should follow at once. */
  private CompletionStage<Boolean> round() {
    requireCurrent();
    RemoteTerms.Limits limits = log.terms().localRetention();
    return followStart()
        .thenCompose(_ -> ending.runIfDue())
        .thenCompose(
            _ ->
                log.terms().offloads()
                    ? log.tier()
                        .endOfOffloadable(limits.ms(), limits.bytes())
                        .thenApply(this::withEarly)
                    : CompletableFuture.completedStage(0L))
        .thenCompose(
            due -> {
              requireCurrent();
              boolean isWanted =
                  isAskedToConfirm
                      || !log.knowsStart()
                      || ((due > log.local().logStartOffset() || log.hasUnlistedRange())
                          && isPollDue());
              if (writer != null) {
                return writer.round(due, isWanted);
              }
              return (isWanted ? follow(due) : Stages.done()).thenApply(_ -> false);
            });
  }

  /** Has the next rounds offload the segments below an offset, to free disk space. */
  void offloadEarly(long offset) {
    earlyOffset = Math.max(earlyOffset, offset);
  }

  private long withEarly(long due) {
    isEarly = earlyOffset > due;
    return Math.max(due, Math.min(earlyOffset, log.local().highWatermark()));
  }

  private long state() {
    return log.local().highWatermark()
        + log.local().logStartOffset()
        + log.summary().head().number();
  }

  private boolean isPollDue() {
    return state() != polledState || remote.nowNs() >= nextPollNs;
  }

  /** Adopts the latest catalog, unless it has diverged and lacks this log's remote-only records. */
  private CompletionStage<Void> follow(long due) {
    return remote
        .generation()
        .thenCompose(generation -> latest().thenCompose(it -> follow(it, generation, due)));
  }

  private CompletionStage<Void> follow(Catalog catalog, long generation, long due) {
    long common = log.commonEnd(catalog, log.local().writtenOffset());
    boolean fits = common == catalog.endOffset() || common >= log.local().logStartOffset();
    boolean shrinks =
        common < Math.min(log.summary().head().endOffset(), log.local().logStartOffset());
    return fits && !shrinks && catalog.endOffset() <= log.credibleEnd(catalog, generation)
        ? adopt(catalog, common).thenCompose(_ -> offload(due))
        : offload(0);
  }

  CompletionStage<Catalog> latest() {
    return (log.knowsStart() ? log.objects().latest() : log.objects().latestUnlessLost())
        .thenApply(
            catalog -> {
              requireCurrent();
              long known = log.summary().head().number();
              if (log.isTiered() && catalog.number() < known) {
                throw new ObjectStoreException(
                    ObjectStoreException.Reason.MISSING,
                    log.objects().catalogKey(known)
                        + " is missing; "
                        + log.local().identity().folder().resolve(LocalTier.CHECKPOINT_FILE)
                        + " is a copy");
              }
              if (log.owner().mayHaveLostStart()
                  && catalog.endOffset() < log.local().logStartOffset()) {
                throw new RefusedException(
                    ErrorCode.KAFKA_STORAGE_ERROR,
                    "its first local segment is missing, and a peer may have it");
              }
              return catalog;
            });
  }

  /** The log start offset, given a catalog that matches the log up to {@code common}. */
  long startWith(Catalog catalog, long common) {
    long start = Math.max(log.promisedStartOffset(), Math.min(catalog.startOffset(), common));
    long localStart = log.local().logStartOffset();
    // Offloading never passes the catalog's end, so a later local start predates tiering.
    boolean predates = !log.knowsStart() && catalog.endOffset() < localStart;
    return predates || common <= start ? Math.max(start, localStart) : start;
  }

  CompletionStage<Void> adopt(Catalog catalog, long common) {
    requireCurrent();
    long start = startWith(catalog, common);
    boolean isKnown =
        catalog.author().equals(log.summary().head().author())
            && start <= log.promisedStartOffset()
            && !log.lacksCheckpoint();
    return isKnown ? Stages.done() : log.save(catalog, start, 0).thenCompose(_ -> followStart());
  }

  private CompletionStage<Void> followStart() {
    long start = Math.min(log.promisedStartOffset(), log.local().highWatermark());
    return log.tier()
        .deleteSegmentsBelow(start, LogRetention.reason(log.local().config()))
        .thenCompose(_ -> log.local().deleteRecordsBefore(start));
  }

  /** Deletes offloaded local segments. The bucket must have confirmed the catalog in this round. */
  CompletionStage<Void> offload(long due) {
    requireCurrent();
    long nowNs = remote.nowNs();
    polledSinceNs = state() == polledState ? polledSinceNs : nowNs;
    polledState = state();
    nextPollNs = nowNs + Math.min(nowNs - polledSinceNs, MAX_POLL_MS * MS);
    isAskedToConfirm = false;
    if (!log.terms().offloads() || log.lacksCheckpoint()) {
      return Stages.done();
    }
    long covered = log.commonEnd(log.summary().head(), log.local().writtenOffset());
    long before = log.local().logStartOffset();
    long end = Math.min(due, covered);
    if (isEarly && end > before) {
      return ending
          .flagIncomplete()
          .thenCompose(
              _ ->
                  log.tier()
                      .deleteSegmentsBelow(
                          end, "disk space is short; they stay readable in remote storage"));
    }
    return log.tier()
        .deleteSegmentsBelow(end, "local retention; they stay readable in remote storage")
        .thenCompose(
            _ -> log.local().logStartOffset() > before ? ending.flagComplete() : Stages.done());
  }
}
