package io.barnabas.log.write;

import static io.barnabas.environment.task.Stages.recovery;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Internal;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.LogState;
import io.barnabas.log.directory.PartitionMetadata;
import io.barnabas.log.segment.Segment;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes what is written durable, and so moves the recovery point. Syncs on a lane of its own: a
 * sync may take long, and appends are not to wait for it.
 */
public final class Flusher {
  private static final long TURN_NS = 50_000_000;

  private final LogState state;
  private final Lane lane;
  private final Source source;
  private final Consumer<Throwable> onFailure;
  private long recoveryPoint;
  private long flushedOffset;
  private long namesSyncedTo = -1;
  private long recoveredOffset;
  private CompletionStage<Void> lastFlush = Stages.done();
  private CompletableFuture<Void> lastReadBack = CompletableFuture.completedFuture(null);
  private Timers.@Nullable Timer timer;
  private @Nullable Throwable failure;

  /**
   * The flusher of a log.
   *
   * @param onFailure told when a sync failed: the system may have forgotten what it should have
   *     written, so that another sync would prove nothing
   */
  public Flusher(
      LogState state, Lane lane, long recoveryPoint, Source source, Consumer<Throwable> onFailure) {
    this.onFailure = onFailure;
    this.state = state;
    this.lane = lane;
    this.source = source;
    this.recoveryPoint = recoveryPoint;
    this.flushedOffset = recoveryPoint;
  }

  /** Where what is to be synced comes from. */
  public interface Source {
    /** Completes when all that is written is in the segments' files. */
    CompletionStage<Void> settle();

    /**
     * As {@link #settle}, and what recovery wants to find beside the segments is there too; in turn
     * with what is queued for the log.
     */
    CompletionStage<Void> prepare();

    /** All below an offset is durable. */
    void onFlushed(long offset);
  }

  /** All segments that end at or below it are durable with their indexes. */
  public long recoveryPoint() {
    return recoveryPoint;
  }

  /** Counts as durable no more than what lies below an offset. */
  public void lowerTo(long offset) {
    recoveryPoint = Math.min(recoveryPoint, offset);
    flushedOffset = Math.min(flushedOffset, offset);
  }

  /** Flushes when the topic's settings say that it is time. */
  public void onWritten() {
    LogConfig.Flush limits = state.config().flush();
    if (state.writtenOffset() - flushedOffset >= limits.messages()) {
      Stages.watch(flush());
    } else if (timer == null && limits.ms() != Long.MAX_VALUE) {
      timer = state.shard().timers().schedule(limits.ms(), this::onTimer);
    }
  }

  private void onTimer() {
    timer = null;
    Stages.watch(flush());
  }

  public void cancel() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  /** Syncs what is written by now. */
  public CompletionStage<Void> flush() {
    long written = state.writtenOffset();
    return source.prepare().thenCompose(_ -> flushTo(written));
  }

  Shard shard() {
    return state.shard();
  }

  /** As {@link #flush}, but waits for nothing that is queued: for one who is waited for there. */
  public CompletionStage<Void> sync() {
    long written = state.writtenOffset();
    return source.settle().thenCompose(_ -> flushTo(written));
  }

  private CompletionStage<Void> flushTo(long written) {
    Segment first = state.segments().floor(recoveryPoint);
    if (written <= flushedOffset && first == state.segments().active()) {
      source.onFlushed(flushedOffset);
      return CompletableFuture.completedFuture(null);
    }
    boolean readsBack = wasEvicted(state.segments().active());
    List<SegmentSync> targets = new ArrayList<>();
    long nextRecoveryPoint = collect(first, targets, written);
    long youngestFile = youngestFile(targets.getLast());
    boolean syncsNames = youngestFile > namesSyncedTo || first.index() == null;
    CompletionStage<Void> flush =
        idle()
            .thenCompose(_ -> syncInTurn(steps(targets, written, syncsNames).iterator()))
            .whenComplete((_, _) -> targets.forEach(SegmentSync::close))
            .thenAccept(
                _ -> {
                  flushedOffset = Math.max(flushedOffset, written);
                  recoveryPoint = Math.max(recoveryPoint, nextRecoveryPoint);
                  namesSyncedTo = Math.max(namesSyncedTo, youngestFile);
                  source.onFlushed(flushedOffset);
                });
    lastFlush = flush;
    if (readsBack) {
      lastReadBack = flush.toCompletableFuture();
    }
    return flush;
  }

  /** Completes when the flushes that have come to their syncs have ended. Never fails. */
  @Internal
  public CompletionStage<Void> idle() {
    return Stages.settled(lastFlush);
  }

  /** Has the next flush read back what a recovery has written: its files were closed since. */
  @Internal
  public void noteRecovered() {
    recoveredOffset = state.writtenOffset();
  }

  /** Whether a sync of this segment's log file alone would make the whole log durable. */
  boolean isDurableBefore(Segment segment) {
    return namesSyncedTo >= segment.baseOffset() && !wasEvicted(segment) && lastReadBack.isDone();
  }

  private static boolean wasEvicted(Segment segment) {
    VolumeFile unsynced = segment.unsynced();
    return unsynced != null && !unsynced.hasStayedOpen();
  }

  /** One sync each. Leaves out the segments that an earlier flush has finished meanwhile. */
  private List<FileChange> steps(List<SegmentSync> targets, long written, boolean syncsNames) {
    List<FileChange> steps = new ArrayList<>();
    for (SegmentSync target : targets) {
      if (target.endOffset() > recoveryPoint) {
        steps.add(logStep(target, flushedOffset, written));
        target.otherFiles(syncsNames).forEach(file -> steps.add(volume -> sync(volume, file)));
      }
    }
    LogIdentity log = state.identity();
    if (syncsNames) {
      steps.add(volume -> volume.syncDirectory(log.folder()));
    }
    if (syncsNames && namesSyncedTo < 0) {
      steps.add(volume -> sync(volume, log.folder().resolve(PartitionMetadata.FILE_NAME)));
      steps.add(volume -> volume.syncDirectory(log.directory()));
    }
    return steps;
  }

  private FileChange logStep(SegmentSync target, long fromOffset, long toOffset) {
    boolean isJournaled = state.config().flush().journaled();
    boolean isRecovered = fromOffset < recoveredOffset;
    return volume -> {
      boolean isSure = target.syncLog(volume) && !isRecovered;
      if (isJournaled && !isSure) {
        target.readBack(volume, fromOffset, toOffset);
      }
    };
  }

  /**
   * Lanes share threads. On a slow disk an append waits behind one of these syncs, and not behind
   * all. On a fast one they share a turn, or the journal would outgrow the flushes.
   */
  private CompletionStage<Void> syncInTurn(Iterator<FileChange> steps) {
    if (failure != null) {
      return failed(failure);
    }
    Clock clock = state.shard().clock();
    FileChange turn =
        volume -> {
          long startNs = clock.monotonicNs();
          do {
            steps.next().make(volume);
          } while (steps.hasNext() && clock.monotonicNs() - startNs < TURN_NS);
        };
    return steps.hasNext() ? syncBy(turn).thenCompose(_ -> syncInTurn(steps)) : Stages.done();
  }

  /**
   * Does work that syncs a file of the log, in turn with the flushes. The system reports a lost
   * write only once, so after one has failed none succeeds.
   */
  CompletionStage<Void> syncBy(FileChange work) {
    return lane.submit(FileChange.work(work))
        .exceptionallyCompose(recovery(this::fail))
        .thenCompose(
            _ -> failure == null ? CompletableFuture.completedFuture(null) : failed(failure));
  }

  private CompletionStage<Boolean> fail(Throwable error) {
    failure = error;
    onFailure.accept(error);
    return failed(error);
  }

  private static <T> CompletionStage<T> failed(Throwable error) {
    return CompletableFuture.failedFuture(
        new LogException.StorageFailure("The log can't be synced: " + error, error));
  }

  /**
   * Finds what to sync: all segments that begin below an offset. Returns where the recovery point
   * may go. It stays below the end of the first segment whose indexes are not in files yet, because
   * recovery believes the segments that lie before it.
   */
  private long collect(Segment first, List<SegmentSync> targets, long written) {
    Segment unindexed = null;
    Segment segment = first;
    while (segment != null && (segment == first || segment.baseOffset() < written)) {
      Segment after = state.segments().after(segment);
      targets.add(new SegmentSync(segment, after == null ? Long.MAX_VALUE : after.baseOffset()));
      if (unindexed == null && segment.index() != null) {
        unindexed = segment;
      }
      segment = after;
    }
    if (unindexed == null) {
      return written;
    }
    Segment next = state.segments().after(unindexed);
    long end = next == null ? written : Math.min(written, next.baseOffset());
    return Math.max(unindexed.baseOffset(), end - 1);
  }

  /** Base offset of the youngest segment whose file may be there: an empty one has none yet. */
  private long youngestFile(SegmentSync last) {
    long base = last.baseOffset();
    return state.segments().floor(base).fileBytes() > 0 ? base : base - 1;
  }

  /** A file that was deleted meanwhile has nothing left to lose. */
  public static void sync(Volume volume, Path path) throws IOException {
    try (VolumeFile file = volume.open(path, OpenMode.READ)) {
      file.sync();
    } catch (NoSuchFileException e) {
      return;
    }
  }
}
