package io.barnabas.remotelog;

import io.barnabas.environment.Stages;
import io.barnabas.environment.Timers;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.remotelog.catalog.Packs;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.replication.PartitionLeader;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The offsets of a leader's log at the instant of a restore point (the cut). Until the cut is saved
 * or abandoned, the log keeps the records that the point needs: compaction and uploads stop at the
 * cut, and deletions wait briefly.
 */
public final class LogCut {
  /**
   * Bounds the wait, so that a slow bucket neither stalls retention nor times out DeleteRecords.
   */
  private static final long MAX_DELETION_WAIT_MS = 5_000;

  private final TieredLog log;
  private final PartitionLeader leader;
  private final RemoteTask task;
  private final LogBackup backup;
  private final CompletableFuture<SavedLog> saved = new CompletableFuture<>();
  final long startOffset;
  long stableOffset = Long.MAX_VALUE;
  long endOffset = -1;
  @Nullable Order order;
  boolean isStarted;
  boolean checksObjects;

  /** The objects from this offset on must be found in the bucket before the log is saved. */
  long unlistedOffset = Long.MAX_VALUE;

  private boolean isAwaited;
  private boolean isOverrun;

  /** The bucket generation and the packs with which a restore point's logs are saved. */
  public record Order(long generation, Packs packs) {}

  LogCut(TieredLog log, PartitionLeader leader, RemoteTask task, LogBackup backup) {
    this.log = log;
    this.leader = leader;
    this.task = task;
    this.backup = backup;
    startOffset = log.promisedStartOffset();
  }

  /** Starts a cut by capturing the log start offset. Empty if the log is not backed up. */
  public static Optional<LogCut> begin(PartitionLeader leader) {
    return leader.whole() instanceof TieredLog log && log.terms().isBackedUp()
        ? log.backup().map(it -> it.begin(leader))
        : Optional.empty();
  }

  public SavedLog.Key key() {
    return SavedLog.Key.of(log.local().identity());
  }

  public int leaderEpoch() {
    return leader.leaderEpoch();
  }

  /** Captures the high watermark and the last stable offset. */
  public void note() {
    if (!leader.knowsHighWatermark()) {
      giveUp("its new leader waits for replicas");
    } else if (log.owner().mayHaveLostStart()) {
      giveUp("its leader has lost its first segment");
    } else if (isOpen()) {
      stableOffset = log.local().lastStableOffset();
      endOffset = log.local().highWatermark();
      log.cleanUpTo(stableOffset);
    }
  }

  /** Estimates the bytes that remain to be uploaded. */
  public long unsavedBytes() {
    return isOpen() ? backup.unsavedBytes(endOffset) : 0;
  }

  public boolean hasObjects() {
    return log.summary().segments() > 0;
  }

  /** Requests a check of some of the catalog's objects, which uploads missing ones again. */
  public void checkObjects() {
    checksObjects = true;
  }

  /** Requests a listing of all objects. The save fails if a missing one has no local copy. */
  public void listAllObjects() {
    unlistedOffset = 0;
  }

  /** Allows saving. From now on, a waiting deletion starts the save ahead of other logs. */
  public void allow(Order given) {
    order = given;
    startIf(isAwaited);
  }

  /** Saves the log. On failure, the exception's message is meant for the operator. */
  public CompletionStage<SavedLog> save() {
    startIf(true);
    return saved;
  }

  private void startIf(boolean isDue) {
    if (isDue && order != null && !isStarted && isOpen()) {
      isStarted = true;
      task.runNow();
    }
  }

  /** Whether records of the cut were deleted before they were saved. */
  public boolean lacksRecords(SavedLog result) {
    return isOverrun && result.startOffset() > startOffset;
  }

  /** Completes when records may be deleted. */
  CompletionStage<Void> beforeDeletion() {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    Timers.Timer limit =
        log.remote()
            .shard()
            .timers()
            .schedule(
                MAX_DELETION_WAIT_MS,
                () -> {
                  isOverrun = true;
                  turn.complete(null);
                });
    Stages.forward(Stages.settled(saved).thenRun(limit::cancel), turn);
    isAwaited = true;
    startIf(true);
    return turn;
  }

  boolean isOpen() {
    return !saved.isDone();
  }

  void complete(SavedLog result) {
    release();
    saved.complete(result);
  }

  public void giveUp(String why) {
    if (isOpen()) {
      release();
      saved.completeExceptionally(new RefusedException(ErrorCode.KAFKA_STORAGE_ERROR, why));
    }
  }

  private void release() {
    if (isOpen()) {
      backup.onCutEnded();
      log.cleanUpTo(Long.MAX_VALUE);
    }
  }
}
