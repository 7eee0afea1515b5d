package io.barnabas.log.write;

import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Timers;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.FileChange;
import io.barnabas.log.SegmentPaths;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Moves a log's bytes from the page cache to the device, in the scheduler's turns. Left to the
 * kernel or to a sync, they would reach the device all at once, and commits would queue behind
 * them. Confined to the log's shard.
 */
final class WriteBack {
  /** Less is not worth a request of its own, and waits for more. */
  private static final int MIN_BYTES = 64 << 10;

  /** Linux writes all files that are still dirty after half a minute, in one burst. */
  private static final long MAX_DIRTY_MS = 3_000;

  private static final int TURN_BYTES = 4 << 20;

  /** The backlog of a single log, which never waits for a second turn. */
  private static final long MAX_DIRTY_BYTES = 16 << 20;

  private final Timers timers;
  private final SegmentSyncs syncs;
  private final List<Range> dirty = new ArrayList<>(0);
  private @Nullable CompletableFuture<Void> turn;
  private Timers.@Nullable Timer overdue;
  private long dirtyBytes;
  private boolean isClosed;

  /** A part of a segment's file. */
  record Range(SegmentPaths paths, long start, long end) {
    /** Blocking. Does not wait for a small range if a sync is about to do that. */
    void writeBack(Volume volume, boolean precedesSync) throws IOException {
      try (VolumeFile file = volume.open(paths.log(), OpenMode.READ)) {
        if (precedesSync && end - start <= volume.meter().pieceBytes()) {
          file.cache().startWriteBack(start, end - start);
        } else {
          file.cache().writeBack(start, end, volume.meter());
        }
      } catch (NoSuchFileException deleted) {
        return;
      }
    }
  }

  WriteBack(Timers timers, SegmentSyncs syncs) {
    this.timers = timers;
    this.syncs = syncs;
  }

  /** Notes bytes that were written to the page cache. */
  void add(Range range) {
    if (isClosed) {
      return;
    }
    boolean continues =
        !dirty.isEmpty()
            && dirty.getLast().paths().equals(range.paths())
            && dirty.getLast().end() == range.start();
    dirty.add(
        continues ? new Range(range.paths(), dirty.removeLast().start(), range.end()) : range);
    dirtyBytes += range.end() - range.start();
    askWhenDue();
  }

  private void askWhenDue() {
    if (turn == null && dirtyBytes >= MIN_BYTES) {
      askForTurn();
    } else if (turn == null && dirtyBytes > 0 && overdue == null) {
      overdue = timers.schedule(MAX_DIRTY_MS, this::askForTurn);
    }
  }

  private void cancelTimer() {
    if (overdue != null) {
      overdue.cancel();
      overdue = null;
    }
  }

  private void askForTurn() {
    cancelTimer();
    CompletableFuture<Void> asked = new CompletableFuture<>();
    turn = asked;
    Stages.whenDone(
        syncs
            .turn(DiskUse.WRITE_BACK)
            .run(
                () ->
                    dirty.isEmpty()
                        ? Stages.done()
                        : syncs.ofSegment(DiskUse.WRITE_BACK, take(TURN_BYTES, false))),
        (_, _) -> {
          turn = null;
          askWhenDue();
          asked.complete(null);
        });
  }

  /** Hands all that is left over to a sync, which has to run the result first. */
  FileChange takeForSync() {
    cancelTimer();
    return take(dirtyBytes, true);
  }

  private FileChange take(long maxBytes, boolean precedesSync) {
    List<Range> taken = new ArrayList<>(0);
    for (long left = maxBytes; left > 0 && !dirty.isEmpty(); ) {
      Range first = dirty.removeFirst();
      long end = Math.min(first.end(), first.start() + left);
      if (end < first.end()) {
        dirty.addFirst(new Range(first.paths(), end, first.end()));
      }
      taken.add(new Range(first.paths(), first.start(), end));
      left -= end - first.start();
      dirtyBytes -= end - first.start();
    }
    return volume -> {
      for (Range range : taken) {
        range.writeBack(volume, precedesSync);
      }
    };
  }

  /** Whether appends must wait, or commits would fill the page cache ahead of the device. */
  boolean isBehind() {
    return turn != null && (dirtyBytes > MAX_DIRTY_BYTES || syncs.scheduler().isBacklogTooLong());
  }

  /** Completes when the log may take its next append. Never fails. */
  CompletionStage<Void> progress() {
    return turn != null && isBehind() ? turn : Stages.done();
  }

  /** The files are about to be replaced or recovered. */
  void close() {
    isClosed = true;
    cancelTimer();
    dirty.clear();
    dirtyBytes = 0;
  }
}
