package io.barnabas.log.retention;

import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.log.FileChange;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.segment.LogFolder;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SwapFiles;
import io.barnabas.log.state.LogState;
import io.barnabas.log.write.Flusher;
import io.barnabas.log.write.LogAppender;
import io.barnabas.log.write.WriteQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes segments out of the log that lie wholly below its start. */
public final class LogTrimmer {
  private static final Logger log = LoggerFactory.getLogger(LogTrimmer.class);

  private final LogState state;
  private final WriteQueue queue;
  private final LogAppender appender;
  private final DelayedDeletion deletion;
  private final LongSupplier recoveryPoint;
  private int removals;
  private CompletionStage<Void> lastTrim = Stages.done();

  public LogTrimmer(
      LogState state,
      WriteQueue queue,
      LogAppender appender,
      DelayedDeletion deletion,
      LongSupplier recoveryPoint) {
    this.recoveryPoint = recoveryPoint;
    this.state = state;
    this.queue = queue;
    this.appender = appender;
    this.deletion = deletion;
  }

  /**
   * Lets go of what lies below a new log start offset; completes when readers can't find it. If
   * that is all there is, the log goes on with an empty segment.
   */
  public CompletionStage<Void> trimTo(long logStartOffset) {
    state.raiseLogStartOffset(logStartOffset);
    Segment first = state.segments().floor(logStartOffset);
    if (first != state.segments().first()
        && first.baseOffset() >= recoveryPoint.getAsLong()
        && state.producers().count() > 0) {
      // Only this snapshot will know the producers of the deleted records. It precedes the epochs,
      // by which a recovery finishes the deletion.
      Stages.watch(
          queue.changing(
              volume -> {
                Flusher.sync(volume, first.paths().producerSnapshot());
                volume.syncDirectory(first.paths().folder());
              }));
    }
    appender.noteLogStart(logStartOffset);
    lastTrim = removeSegments();
    return lastTrim;
  }

  /** Rolls as {@link #rollBefore} does; returns whether a trim to that offset changes anything. */
  public boolean prepare(long startOffset) {
    rollBefore(startOffset);
    boolean hasBelow = !state.segments().floor(startOffset).equals(state.segments().first());
    long current = state.logStartOffset();
    return startOffset > current || (startOffset == current && hasBelow);
  }

  /** Completes when the log's files have followed the current log start offset. */
  public CompletionStage<Void> lastTrim() {
    return lastTrim;
  }

  /** The same, and logs why. */
  public CompletionStage<Void> trimTo(long logStartOffset, String reason) {
    log.info(
        "Incrementing the log start offset of {} from {} to {} and deleting the segments below it: {}",
        state.identity().topicPartition(),
        state.logStartOffset(),
        logStartOffset,
        reason);
    return trimTo(logStartOffset);
  }

  /** The active segment, if it has anything, can only be deleted when another takes its place. */
  public void rollBefore(long logStartOffset) {
    if (logStartOffset == state.logEndOffset() && state.segments().active().sizeBytes() > 0) {
      appender.roll();
    }
  }

  /** Sets whether files are deleted at once, those too that already wait. */
  public void skipDeleteDelay(boolean skips) {
    state.skipDeleteDelay(skips);
    deletion.reschedule();
  }

  public void cancelDeletions() {
    deletion.cancel();
  }

  /** One that is being swapped has two names and can't be removed by either. */
  private CompletionStage<Void> removeSegments() {
    CompletionStage<Void> replacement = state.segments().replacement();
    if (replacement != null) {
      return Stages.settled(replacement).thenCompose(_ -> removeSegments());
    }
    removals++;
    List<Path> doomed = new ArrayList<>();
    return queue
        .changingInTurn(() -> removal(doomed))
        .whenComplete((_, _) -> removals--)
        .thenRun(() -> deletion.deleteLater(doomed));
  }

  /**
   * Takes segments out of the log no sooner than their files follow: what is appended in between
   * would be made durable without them, and after a crash they would look like a loss.
   */
  private FileChange removal(List<Path> doomed) {
    List<SegmentPaths> removed =
        state.segments().removeBelow(state.logStartOffset()).stream().map(Segment::paths).toList();
    removed.forEach(paths -> doomed.add(SwapFiles.suffixed(paths.log(), SwapFiles.DELETED)));
    SegmentPaths first = state.segments().all().getFirst().paths();
    return volume -> {
      if (!removed.isEmpty()) {
        makeDurably(volume, first);
        remove(volume, removed);
      }
    };
  }

  /**
   * What stays may be a segment that has no file yet, as its first append is still to be written.
   * Were all files gone after a crash, nothing would tell where the log ends.
   */
  private static void makeDurably(Volume volume, SegmentPaths first) throws IOException {
    if (!volume.exists(first.log())) {
      volume.open(first.log(), OpenMode.WRITE).close();
      volume.syncDirectory(first.folder());
    }
  }

  /**
   * Whether segments are about to leave the log. Until their files have, nothing beyond them is to
   * be called durable: they are not synced any more.
   */
  public boolean isRemoving() {
    return removals > 0;
  }

  /** Durably; the log file first, so that a crash leaves orphans at most. */
  private static void remove(Volume volume, List<SegmentPaths> removed) throws IOException {
    for (SegmentPaths paths : removed) {
      volume.move(paths.log(), SwapFiles.suffixed(paths.log(), SwapFiles.DELETED));
      LogFolder.deleteIndexes(volume, paths);
      volume.delete(paths.producerSnapshot());
    }
    volume.syncDirectory(removed.getFirst().folder());
  }
}
