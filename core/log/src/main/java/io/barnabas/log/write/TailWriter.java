package io.barnabas.log.write;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.environment.Lane;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentTail;
import io.barnabas.log.segment.TailMemory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Brings the end of a log from memory into its file: in large pieces as it grows, to the last byte
 * when somebody needs it there. At any time one segment has such an end.
 */
public final class TailWriter {
  private static final long MAX_PIECES = 4;

  private final TailMemory memory;
  private final Lane lane;
  private final Consumer<Throwable> onFailure;
  private final @Nullable WriteBack writeBack;
  private @Nullable Segment segment;
  private @Nullable CompletionStage<Void> running;

  /**
   * @param onFailure told when the file could not be written
   */
  public TailWriter(
      TailMemory memory, Lane lane, @Nullable Flusher flusher, Consumer<Throwable> onFailure) {
    this.writeBack = flusher == null ? null : flusher.writeBack();
    this.memory = memory;
    this.lane = lane;
    this.onFailure = onFailure;
  }

  Lane lane() {
    return lane;
  }

  /** Whether appends have to wait for {@link #progress}, because the device can't keep up. */
  boolean isBehind() {
    return writeBack != null && writeBack.isBehind();
  }

  CompletionStage<Void> progress() {
    return writeBack == null ? Stages.done() : writeBack.progress();
  }

  /** The tail of the segment that is appended to at a position, begun where there is none. */
  SegmentTail tailAt(Segment appendedTo, long position) {
    SegmentTail known = appendedTo.tail();
    segment = appendedTo;
    if (known != null && known.end() == position) {
      return known;
    }
    if (known != null) {
      known.free();
    }
    SegmentTail begun = new SegmentTail(memory, appendedTo, position, () -> Stages.watch(settle()));
    appendedTo.keepTail(begun);
    return begun;
  }

  /** More has been written to the tail: if others wait for memory, all of it goes to the file. */
  void onWritten() {
    Segment grown = segment;
    if (running != null || grown == null || grown.pendingBytes() == 0) {
      return;
    }
    if (memory.needsBack(grown.tail())) {
      Stages.watch(start(grown, grown.writtenBytes()));
    } else if (grown.pendingBytes() >= memory.pieceBytes()) {
      Stages.watch(start(grown, grown.writtenBytes() & -Volume.BLOCK_BYTES));
    }
  }

  /** Completes when all that is written by now is in the file. */
  CompletionStage<Void> settle() {
    Segment settling = segment;
    if (settling == null || settling.pendingBytes() == 0) {
      return CompletableFuture.completedFuture(null);
    }
    return settle(settling, settling.writtenBytes());
  }

  private CompletionStage<Void> settle(Segment settling, long end) {
    if (settling.fileBytes() >= end) {
      return CompletableFuture.completedFuture(null);
    }
    CompletionStage<Void> before = running != null ? running : start(settling, end);
    return before.thenCompose(_ -> settle(settling, end));
  }

  private CompletionStage<Void> start(Segment grown, long wantedEnd) {
    SegmentTail tail = grown.tail();
    if (tail == null) {
      throw new IllegalStateException("Nothing of " + grown.paths().log() + " is in memory");
    }
    long from = grown.fileBytes();
    long end = Math.min(wantedEnd, (from + MAX_PIECES * memory.pieceBytes()) & -Volume.BLOCK_BYTES);
    CompletionStage<Void> done =
        lane.submit(new SegmentWrite(grown.paths(), from, tail.slices(from, end)))
            .thenAccept(grown::keepUnsynced)
            .handle(outcome((_, error) -> onDone(grown, end, error)))
            .thenCompose(stage -> stage);
    running = done;
    return done;
  }

  private CompletionStage<Void> onDone(Segment grown, long end, @Nullable Throwable error) {
    running = null;
    if (error != null) {
      onFailure.accept(error);
      return CompletableFuture.failedFuture(error);
    }
    if (writeBack != null) {
      writeBack.add(new WriteBack.Range(grown.paths(), grown.fileBytes(), end));
    }
    noteInFile(grown, end);
    onWritten();
    return CompletableFuture.completedFuture(null);
  }

  /** The file has a segment up to a position, so the memory for that may be taken back. */
  void noteInFile(Segment grown, long end) {
    grown.noteInFile(end);
    SegmentTail tail = grown.tail();
    if (tail != null) {
      memory.noteInFile(tail);
    }
  }
}
