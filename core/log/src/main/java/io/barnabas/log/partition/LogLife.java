package io.barnabas.log.partition;

import static io.barnabas.environment.Stages.outcome;
import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Lane;
import io.barnabas.environment.ReserveFile;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.log.Corruption;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.StartPoint;
import io.barnabas.log.compaction.CleanerLimits;
import io.barnabas.log.compaction.CleanerProgress;
import io.barnabas.log.compaction.CleaningPlan;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.log.journal.RecoveredLog;
import io.barnabas.log.recovery.LogLoader;
import io.barnabas.log.retention.LogDeletion;
import io.barnabas.log.state.LoadedLog;
import io.barnabas.log.state.LogIntegrity;
import io.barnabas.log.state.LogLanes;
import io.barnabas.log.state.LogState;
import io.barnabas.log.write.JournaledLog;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.log.write.WriteQueue;
import io.barnabas.log.write.WriteStep;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Leads an open log through what happens to it as a whole: it is cut, fails and is opened again, is
 * closed or deleted. Its {@link LogParts} are replaced whole when its files are read anew;
 * meanwhile, and when it has ended, the log is unavailable.
 */
final class LogLife {
  private final LogIdentity identity;
  private final LogLanes lanes;
  private final CleanerProgress progress;
  private final @Nullable JournaledLog journaled;
  private final Owner owner;
  private LogParts parts;
  private @Nullable LogException unavailable;
  private @Nullable CompletionStage<Void> reopening;
  private boolean deleted;

  /** Where a truncation that has not come to its end was to leave the log. */
  private long truncationOffset = Long.MAX_VALUE;

  /**
   * @param journal of the log's directory; null where there is none
   */
  LogLife(
      LogLanes lanes,
      LogState state,
      StartPoint start,
      @Nullable ShardJournal journal,
      Owner owner) {
    this.identity = state.identity();
    this.lanes = lanes;
    this.progress = new CleanerProgress(start.cleanedOffset());
    this.owner = owner;
    this.journaled =
        journal == null
            ? null
            : journal.register(identity, this::flushForJournal, this::recoveryPoint);
    this.parts = partsOf(state, start.recoveryPoint());
  }

  /** Hears, on the log's shard, of what comes of appends. */
  interface Owner {
    /** All below an offset is written; the appends complete after it. */
    void onWritten(long endOffset);

    /** The log has failed; the appends fail after it. */
    void onStorageFailure(LogException.StorageFailure failure);

    /** Takes the reports about a state of the log. */
    LogIntegrity integrityOf(LogState state);

    /** Reading the files anew has shown corruption. */
    void onCorruption(Corruption found);
  }

  private LogParts partsOf(LogState state, long recoveryPoint) {
    return LogParts.of(state, lanes, recoveryPoint, progress, new QueueOwner(), journaled);
  }

  private final class QueueOwner implements WriteQueue.Owner {
    @Override
    public void onWritten(WriteStep.Group group) {
      parts.state().noteWritten(group.endOffset());
      owner.onWritten(group.endOffset());
      parts.flusher().onWritten();
    }

    @Override
    public void onFailure(LogException.StorageFailure failure) {
      if (!deleted) {
        unavailable = failure;
        owner.onStorageFailure(failure);
      }
    }
  }

  /** Notes what was found of the log in the journal, which is in its segments now. */
  void noteRecovered(RecoveredLog content) {
    if (journaled != null && (content.isCut() || !content.appends().isEmpty())) {
      parts.flusher().noteRecovered();
      journaled.noteRecovered(parts.state().logEndOffset());
    }
  }

  /** What the log consists of now: not to be kept, for it may be replaced. */
  LogParts parts() {
    return parts;
  }

  LogLanes lanes() {
    return lanes;
  }

  /** Why the log does no work; null while it does. */
  @Nullable LogException unavailable() {
    return unavailable;
  }

  /** Has the parts do something, or fails if the log is unavailable. */
  <T> CompletionStage<T> ask(Function<LogParts, CompletionStage<T>> work) {
    return unavailable == null ? work.apply(parts) : CompletableFuture.failedFuture(unavailable);
  }

  CompletionStage<Void> flush() {
    return ask(current -> current.flusher().flush());
  }

  private CompletionStage<Void> flushForJournal() {
    if (journaled != null && journaled.isFull()) {
      return ask(current -> current.flusher().sync()); // the log's queue waits for the journal
    }
    return journaled != null && journaled.isOverdue()
        ? flush()
        : ask(current -> current.flusher().flushInBackground());
  }

  long recoveryPoint() {
    return parts.flusher().recoveryPoint();
  }

  long cleanedOffset() {
    return progress.cleanedOffset();
  }

  boolean isUncleanable() {
    return progress.isUncleanable();
  }

  CompletionStage<Optional<CleaningPlan>> planCleaning(Lane lane) {
    return unavailable() == null
        ? parts().cleaner().plan(lane)
        : CompletableFuture.completedFuture(Optional.empty());
  }

  CompletionStage<Boolean> clean(CleaningPlan plan, Lane lane, Supplier<CleanerLimits> limits) {
    return unavailable() == null
        ? parts().cleaner().clean(plan, lane, limits)
        : CompletableFuture.completedFuture(false);
  }

  /** Cuts a log that reaches beyond an offset, see {@link PartitionLog#truncateTo}. */
  CompletionStage<Void> cutTo(long offset) {
    String why = identity.topicPartition() + " is being truncated";
    LogException.Unavailable truncating = new LogException.Unavailable(why);
    unavailable = truncating;
    LogParts before = parts;
    return before
        .quiet(lanes.flush())
        .thenCompose(_ -> changesEnded())
        .thenCompose(_ -> unlessFailed(truncating))
        .thenCompose(_ -> journaled == null ? Stages.done() : journaled.cut(offset))
        .thenCompose(_ -> unlessFailed(truncating))
        .exceptionallyCompose(recovery(error -> failed(truncating, error)))
        .thenCompose(
            _ -> {
              before.flusher().lowerTo(before.state().segments().floor(offset).baseOffset());
              progress.limitTo(offset);
              truncationOffset = offset;
              return reload(loader -> volume -> loader.cutTo(volume, offset));
            });
  }

  /** Meanwhile the log may have failed, and even have been opened again. */
  private CompletionStage<Void> unlessFailed(LogException.Unavailable truncating) {
    return unavailable == truncating ? Stages.done() : CompletableFuture.failedFuture(truncating);
  }

  private CompletionStage<Void> failed(LogException.Unavailable truncating, Throwable error) {
    if (unavailable == truncating) {
      fail(new LogException.StorageFailure("The log can't be truncated: " + error, error));
    }
    return CompletableFuture.failedFuture(unavailable != null ? unavailable : error);
  }

  /** As if a write had failed. */
  void fail(Throwable cause) {
    parts.queue().fail(cause);
  }

  /** Recovers a log that has failed, see {@link PartitionLog#reopen}. */
  CompletionStage<Void> reopen() {
    if (!(unavailable instanceof LogException.StorageFailure)) {
      return CompletableFuture.failedFuture(new IllegalStateException("The log has not failed"));
    }
    if (reopening != null) {
      return reopening;
    }
    long endOffset = Math.max(parts.state().writtenOffset(), parts.queue().markedOffset());
    parts.flusher().cancel();
    CompletionStage<Void> renewal =
        parts
            .cleaner()
            .stop()
            .thenCompose(_ -> lanes.flush().submit(this::requireFolder))
            .thenCompose(_ -> parts.queue().ended())
            .thenCompose(_ -> changesEnded())
            .thenCompose(_ -> makeRoom())
            .thenCompose(_ -> parts.queue().settle())
            .thenCompose(_ -> parts.flusher().idle())
            .thenCompose(_ -> reload(loader -> volume -> loader.renew(volume, endOffset)))
            .whenComplete((_, _) -> reopening = null);
    reopening = renewal;
    return renewal;
  }

  /** A failed queue does not wait for its change under way, and no queue for index entries. */
  private CompletionStage<?> changesEnded() {
    return LogLanes.forChanges(parts.state()).submit(_ -> true);
  }

  /** Until the end that is only in memory is in its file, the log can't be read. */
  private CompletionStage<?> makeRoom() {
    long bytes = parts.state().segments().active().pendingBytes();
    ReserveFile reserve = new ReserveFile(identity.directory());
    return lanes.flush().submit(FileChange.work(volume -> reserve.makeRoom(volume, bytes)));
  }

  /** No retry could write into a folder that is gone. */
  private boolean requireFolder(Volume volume) throws IOException {
    if (!volume.exists(identity.folder())) {
      throw MissingSegments.explain(
          volume,
          new SegmentPaths(identity.folder(), 0),
          new NoSuchFileException(identity.folder().toString()));
    }
    return true;
  }

  private CompletionStage<Void> reload(Function<LogLoader, DiskWork<LoadedLog>> how) {
    LogParts before = parts;
    before.release();
    LogState state = before.state();
    StartPoint start =
        new StartPoint(state.logStartOffset(), recoveryPoint(), cleanedOffset(), false);
    LogLoader loader = new LogLoader(identity, start, state.config(), RecoveredLog.NOTHING);
    return LogOpening.load(lanes.write(), how.apply(loader))
        .handle(outcome((loaded, error) -> onReloaded(before, loaded, error)))
        .thenCompose(stage -> stage);
  }

  private CompletionStage<Void> onReloaded(
      LogParts before, @Nullable LoadedLog loaded, @Nullable Throwable error) {
    if (loaded == null) {
      boolean wasTruncating = !(unavailable instanceof LogException.StorageFailure);
      unavailable = LogOpening.failure(error);
      if (wasTruncating && !deleted && unavailable instanceof LogException.StorageFailure failure) {
        owner.onStorageFailure(failure);
      }
      return CompletableFuture.failedFuture(unavailable);
    }
    LogState known = before.state();
    LogState state =
        new LogState(known.shard(), identity, known.config(), loaded, owner::integrityOf);
    state.raiseHighWatermark(known.highWatermark());
    parts = partsOf(state, before.flusher().recoveryPoint());
    if (reopening != null) {
      parts.flusher().noteRecovered();
    }
    if (journaled != null) {
      journaled.limitTo(state.logEndOffset());
    }
    unavailable = null;
    Optional<Corruption> corruption =
        loaded.corruption().or(() -> lostEnd(known, state).map(Corruption.WholeLog::new));
    corruption.ifPresent(owner::onCorruption);
    boolean endedEarlier =
        truncationOffset != Long.MAX_VALUE && state.logEndOffset() < truncationOffset;
    truncationOffset = Long.MAX_VALUE;
    return endedEarlier && corruption.isEmpty() ? noteEnd(state.logEndOffset()) : Stages.done();
  }

  /**
   * A truncation in a compaction gap or in a batch ends below the offset that the journal has for
   * it. After a crash that would look like a loss; if this entry fails, it still does.
   */
  private CompletionStage<Void> noteEnd(long endOffset) {
    return journaled == null || deleted ? Stages.done() : Stages.settled(journaled.cut(endOffset));
  }

  /** A truncation ends at the start of a batch, and so does the high watermark. */
  private Optional<String> lostEnd(LogState known, LogState found) {
    long expected =
        truncationOffset == Long.MAX_VALUE ? known.writtenOffset() : known.highWatermark();
    return found.logEndOffset() < expected
            && expected <= truncationOffset
            && (truncationOffset == Long.MAX_VALUE || !found.config().retention().compact())
        ? Optional.of(
            "%s ends at offset %d, and was written up to %d"
                .formatted(identity.folder(), found.logEndOffset(), expected))
        : Optional.empty();
  }

  /** Writes and syncs all that is needed to believe the files, see {@link PartitionLog#close}. */
  CompletionStage<Void> close() {
    if (reopening != null && !reopening.toCompletableFuture().isDone()) {
      return Stages.settled(reopening).thenCompose(_ -> close()); // it still needs the tail
    }
    if (unavailable != null) {
      if (journaled != null && unavailable instanceof LogException.StorageFailure) {
        journaled.end();
      }
      parts.release();
      return Stages.done();
    }
    unavailable = new LogException.Unavailable(identity.topicPartition() + " is closed");
    LogParts closing = parts;
    closing.appender().finish();
    return closing
        .cleaner()
        .stop()
        .thenCompose(_ -> closing.queue().drained())
        .thenCompose(_ -> closing.flusher().flush())
        .thenRun(closing::release);
  }

  /** Ends the log and its folder's name, see {@link PartitionLog#delete}. */
  CompletionStage<Void> delete() {
    return discard().thenCompose(_ -> LogDeletion.run(parts.state().shard(), lanes, identity));
  }

  /**
   * Ends the log and has the journal forget it; its folder stays. A failed log's writes are waited
   * for too: they find their file by its name, which another log may have next.
   */
  CompletionStage<Void> discard() {
    if (reopening != null && !reopening.toCompletableFuture().isDone()) {
      return Stages.settled(reopening).thenCompose(_ -> discard());
    }
    unavailable = new LogException.Unavailable(identity.topicPartition() + " is deleted");
    deleted = true;
    return Stages.settled(parts.quiet(lanes.flush())).thenCompose(_ -> discard(parts));
  }

  private CompletionStage<Void> discard(LogParts left) {
    return left.queue()
        .ended()
        .thenCompose(_ -> changesEnded())
        .thenRun(left::release)
        .thenCompose(_ -> journaled == null ? Stages.done() : journaled.delete());
  }
}
