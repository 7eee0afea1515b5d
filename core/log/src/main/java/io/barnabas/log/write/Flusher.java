package io.barnabas.log.write;

import io.barnabas.environment.Clock;
import io.barnabas.environment.DiskScheduler;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Timers;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.folder.PartitionMetadata;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.state.LogState;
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
  private final SegmentSyncs syncs;
  private final WriteBack writeBack;
  private final Source source;

  private long recoveryPoint;
  private long flushedOffset;
  private long namesSyncedTo = -1;
  private long recoveredOffset;
  private CompletionStage<Void> lastFlush = Stages.done();
  private CompletableFuture<Void> lastReadBack = CompletableFuture.completedFuture(null);
  private Timers.@Nullable Timer timer;

  /** The segment files are durable below this offset, because appends have synced them. */
  private long bypassedOffset;

  // Flushes are numbered. Those up to the hurried one do not wait for the scheduler.
  private long flushCount;
  private long hurriedFlush;
  private DiskScheduler.@Nullable Turn waitingTurn;

  /**
   * The flusher of a log.
   *
   * @param onFailure told when a sync failed: the system may have forgotten what it should have
   *     written, so that another sync would prove nothing
   */
  public Flusher(
      LogState state, Lane lane, long recoveryPoint, Source source, Consumer<Throwable> onFailure) {

    this.state = state;
    this.syncs = new SegmentSyncs(state, lane, onFailure);
    this.writeBack = new WriteBack(state.shard().timers(), syncs);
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
    bypassedOffset = Math.min(bypassedOffset, offset);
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
    writeBack.close();
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  /** Syncs what is written by now. */
  public CompletionStage<Void> flush() {
    long written = state.writtenOffset();
    return source.prepare().thenCompose(_ -> flushTo(written, true));
  }

  /** As {@link #flush}, but gives way to commits until something has to wait for it. */
  public CompletionStage<Void> flushInBackground() {
    long written = state.writtenOffset();
    return source.prepare().thenCompose(_ -> flushTo(written, false));
  }

  /** Writes back the last bytes of a log without a journal, in a turn of the given class. */
  public CompletionStage<Void> writeBackEnd(DiskUse use, long sizeBytes) {
    Segment active = state.segments().active();
    var range =
        new WriteBack.Range(
            active.paths(), Math.max(0, active.fileBytes() - sizeBytes), active.fileBytes());
    return syncs
        .turn(use)
        .run(() -> syncs.ofSegment(use, volume -> range.writeBack(volume, false)));
  }

  SegmentSyncs syncs() {
    return syncs;
  }

  WriteBack writeBack() {
    return writeBack;
  }

  void noteBypassed(long endOffset) {
    bypassedOffset = endOffset;
  }

  LogState state() {
    return state;
  }

  /** As {@link #flush}, but waits for nothing that is queued: for one who is waited for there. */
  public CompletionStage<Void> sync() {
    long written = state.writtenOffset();
    return source.settle().thenCompose(_ -> flushTo(written, true));
  }

  private CompletionStage<Void> flushTo(long written, boolean isUrgent) {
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
    long number = ++flushCount;
    boolean syncsLog =
        state.writtenOffset() > bypassedOffset || readsBack || flushedOffset < recoveredOffset;
    CompletionStage<Void> flush =
        (isUrgent ? idle() : Stages.settled(lastFlush))
            .thenCompose(
                _ ->
                    syncInTurns(
                        number, steps(targets, written, syncsLog, syncsNames).iterator(), syncsLog))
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

  /**
   * Hurries the flushes that have come to their syncs, and completes when they have ended. Never
   * fails.
   */
  public CompletionStage<Void> idle() {
    hurriedFlush = flushCount;
    if (waitingTurn != null) {
      waitingTurn.hurry();
    }
    return Stages.settled(lastFlush);
  }

  /** Has the next flush read back what a recovery has written: its files were closed since. */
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
  private List<FileChange> steps(
      List<SegmentSync> targets, long written, boolean syncsLog, boolean syncsNames) {
    List<FileChange> steps = new ArrayList<>();
    for (SegmentSync target : targets) {
      if (target.endOffset() > recoveryPoint) {
        if (syncsLog) {
          steps.add(logStep(target, flushedOffset, written));
        }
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
  private CompletionStage<Void> syncInTurns(
      long flush, Iterator<FileChange> steps, boolean syncsLog) {
    if (!steps.hasNext()) {
      return syncs.unlessFailed();
    }
    DiskScheduler.Turn turn = syncs.turn(flush <= hurriedFlush ? DiskUse.OTHER : DiskUse.FLUSH);
    waitingTurn = turn;
    return turn.run(
            () -> {
              waitingTurn = null;
              return syncs.unlessFailed().thenCompose(_ -> syncSome(steps, syncsLog));
            })
        .thenCompose(_ -> syncInTurns(flush, steps, syncsLog));
  }

  private CompletionStage<Void> syncSome(Iterator<FileChange> steps, boolean syncsLog) {
    Clock clock = state.shard().clock();
    FileChange first = syncsLog ? writeBack.takeForSync() : _ -> {};
    FileChange some =
        volume -> {
          long startNs = clock.monotonicNs();
          first.make(volume);
          do {
            steps.next().make(volume);
          } while (steps.hasNext() && clock.monotonicNs() - startNs < TURN_NS);
        };
    return syncsLog ? syncs.ofSegment(DiskUse.FLUSH, some) : syncs.ofOtherFiles(some);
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
