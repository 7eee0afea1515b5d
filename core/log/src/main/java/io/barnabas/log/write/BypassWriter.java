package io.barnabas.log.write;

import static io.barnabas.environment.task.Stages.outcome;

import io.barnabas.environment.VolumeFile;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogException;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.TailMemory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Writes large groups once: into their segment, which is synced. The journal gets only a sync mark,
 * by which recovery tells corruption below it from a torn tail. A group counts as written when both
 * are durable.
 *
 * <p>A mark speaks for the whole log. So older segments and the names of files are synced before a
 * segment's first bypassed group. Until then groups go through the journal, so light traffic does
 * not wait. A flood does: it would be written twice, and delay those syncs.
 */
public final class BypassWriter implements LogWriter {
  private static final int SMALLEST_PART = 16;
  private static final long MAX_CREDIT_BYTES = 2 << 20;
  private static final long MAX_DETOUR_BYTES = 1 << 20;

  /** After such a pause the disk has kept up, and one sync is quicker than two. */
  private static final long CREDIT_LIFETIME_NS = 250_000_000;

  private final TailWriter tails;
  private final JournaledLog journaled;
  private final Flusher flusher;
  private final TailMemory memory;

  private @Nullable CompletionStage<Void> room;
  private boolean isWaiting;
  private boolean isClosed;
  private long markedOffset;

  /**
   * By how much recent groups have exceeded the bypass size. A busy log's groups vary, and the
   * smaller ones draw on this. So it stays out of the journal while its syncs cover that size on
   * average.
   */
  private long creditBytes;

  private long busyAtNs;

  /** Of the large groups that have taken the journal during the flush that they began. */
  private long detourBytes;

  public BypassWriter(TailWriter tails, JournaledLog journaled, Flusher flusher) {
    this.tails = tails;
    this.journaled = journaled;
    this.flusher = flusher;
    this.memory = journaled.memory();
  }

  boolean takes(WriteStep.Group group) {
    boolean isFlood = group.position() > 0 && detourBytes + group.sizeBytes() > MAX_DETOUR_BYTES;
    return isLarge(group) && (isFlood || flusher.isDurableBefore(group.segment()));
  }

  /** Begins the syncs that a large group finds missing. A flush syncs no name of an empty file. */
  void prepareFor(WriteStep.Group group, CompletionStage<Void> written) {
    if (!isLarge(group)) {
      return;
    }
    boolean isPreparing = detourBytes > 0;
    detourBytes += group.sizeBytes();
    if (!isPreparing) {
      // The queue notes the written offset in a later callback.
      CompletableFuture<Void> noted = new CompletableFuture<>();
      Stages.whenDone(
          written, (_, _) -> flusher.shard().execute(() -> Stages.forward(written, noted)));
      Stages.whenDone(
          noted.thenCompose(_ -> isClosed ? Stages.done() : flusher.sync()),
          (_, _) -> detourBytes = 0);
    }
  }

  private boolean isLarge(WriteStep.Group group) {
    long minBytes = journaled.bypassBytes();
    return group.sizeBytes() >= minBytes / SMALLEST_PART
        && group.sizeBytes() >= minBytes - creditLeft();
  }

  private long creditLeft() {
    return journaled.nowNs() - busyAtNs > CREDIT_LIFETIME_NS ? 0 : creditBytes;
  }

  @Override
  public CompletionStage<Void> write(WriteStep.Group group) {
    isWaiting = true;
    creditBytes =
        Math.clamp(creditLeft() + group.sizeBytes() - journaled.bypassBytes(), 0, MAX_CREDIT_BYTES);
    busyAtNs = journaled.nowNs();
    return prepare(group.segment())
        .thenCompose(_ -> roomFor(group))
        .thenCompose(_ -> writeAndSync(group))
        .thenCompose(_ -> mark(group))
        .thenAccept(sequence -> journaled.note(sequence, group.endOffset()))
        .thenCompose(_ -> group.sideWrites())
        .thenRun(() -> onMarked(group));
  }

  /** A flush that is under way may be all that it takes. */
  private CompletionStage<Void> prepare(Segment segment) {
    return flusher.isDurableBefore(segment)
        ? tails.settle()
        : flusher
            .idle()
            .thenCompose(_ -> flusher.isDurableBefore(segment) ? tails.settle() : flusher.sync());
  }

  private CompletionStage<Void> roomFor(WriteStep.Group group) {
    CompletionStage<Void> reserved = isClosed ? closed() : memory.reserve(group.sizeBytes());
    room = reserved;
    return reserved;
  }

  /** The copy in memory is for readers at the end, who need not wait for the file then. */
  private CompletionStage<Void> writeAndSync(WriteStep.Group group) {
    isWaiting = false;
    tails.tailAt(group.segment(), group.position()).append(group.batches());
    // On two lanes, the next group is on its way to the device while this one is synced.
    return tails
        .lane()
        .submit(writeOf(group))
        .handle(outcome((file, error) -> flusher.syncBy(syncOf(group, file, error))))
        .thenCompose(stage -> stage);
  }

  private static SegmentWrite writeOf(WriteStep.Group group) {
    List<ByteBuffer> bytes = group.batches().stream().map(ByteBuffer::duplicate).toList();
    return new SegmentWrite(group.segment().paths(), group.position(), bytes);
  }

  /** A failed write fails in the turn of its sync, after the groups before it. */
  private static FileChange syncOf(
      WriteStep.Group group, VolumeFile written, @Nullable Throwable error) {
    SegmentWrite again = writeOf(group);
    return volume -> {
      if (error != null) {
        throw error instanceof IOException known ? known : new IOException(error);
      }
      try (written) {
        written.sync();
        if (!written.hasStayedOpen()) {
          // The error of a write-back may have gone with the descriptor.
          again.makeDurably(volume);
        }
      }
    };
  }

  /** After a failure the group may lie behind a hole. */
  private CompletionStage<Long> mark(WriteStep.Group group) {
    if (isClosed) {
      return closed();
    }
    markedOffset = group.endOffset();
    return journaled.markSynced(group.segment().baseOffset(), markedOffset);
  }

  private static <T> CompletionStage<T> closed() {
    return CompletableFuture.failedStage(new LogException.Unavailable("The log is closed"));
  }

  private void onMarked(WriteStep.Group group) {
    busyAtNs = journaled.nowNs();
    group.segment().noteWritten(group.endPosition());
    tails.noteInFile(group.segment(), group.endPosition());
    journaled.noteBypassed(group.sizeBytes());
  }

  /**
   * The lane and the journal keep the order; waiting for memory, or for a sync, would not. A
   * smaller group grows meanwhile.
   */
  @Override
  public boolean mayFollow(WriteStep.Group group) {
    return !isWaiting && !memory.isShort() && group.sizeBytes() >= journaled.bypassBytes();
  }

  @Override
  public long markedOffset() {
    return markedOffset;
  }

  @Override
  public CompletionStage<Void> settle() {
    return tails.settle();
  }

  @Override
  public void close() {
    isClosed = true;
    if (room != null) {
      memory.giveUp(room);
    }
  }
}
