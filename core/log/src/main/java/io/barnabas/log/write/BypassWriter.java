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
 * Writes large groups of batches directly to their segment and syncs it, so that they are written
 * only once. The journal gets just a sync mark, which lets recovery distinguish corruption below
 * the mark from a torn tail. A group counts as written when both segment and mark are durable.
 *
 * <p>A mark covers the whole log, so older segments and the folder must be synced before a
 * segment's first bypassed group. Meanwhile, light traffic goes through the journal without
 * waiting. Heavy traffic waits, because writing it twice would delay those syncs.
 */
public final class BypassWriter implements LogWriter {
  private static final int SMALLEST_PART = 16;
  private static final long MAX_CREDIT_BYTES = 2 << 20;
  private static final long MAX_DETOUR_BYTES = 1 << 20;

  /**
   * Credit expires after this idle time: the disk is keeping up, so the journal's single sync is
   * faster than the two of a bypass.
   */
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
   * The bytes by which recent groups exceeded the bypass threshold. Smaller groups spend this
   * credit, so a busy log keeps bypassing the journal while its average group reaches the
   * threshold.
   */
  private long creditBytes;

  private long busyAtNs;

  /**
   * The bytes of large groups that used the journal while the flush before a bypass was running.
   */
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

  /**
   * Starts the flush that lets later large groups bypass the journal. It runs after this group's
   * write, because a flush does not sync the directory entry of an empty file.
   */
  void prepareFor(WriteStep.Group group, CompletionStage<Void> written) {
    if (!isLarge(group)) {
      return;
    }
    boolean isPreparing = detourBytes > 0;
    detourBytes += group.sizeBytes();
    if (!isPreparing) {
      // Defer the flush, because the queue updates the written offset in a later callback.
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

  /** Makes earlier segments durable. Waits for any running flush first, which may be enough. */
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

  /**
   * Also copies the group into the in-memory tail, so that tailing readers need not wait for I/O.
   */
  private CompletionStage<Void> writeAndSync(WriteStep.Group group) {
    isWaiting = false;
    tails.tailAt(group.segment(), group.position()).append(group.batches());
    // Writes and syncs use separate lanes, so the next group is written while this one syncs.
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

  /** Defers a write failure to the sync step, so that earlier groups complete first. */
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
          // A write-back error may have been lost when the descriptor was closed.
          again.makeDurably(volume);
        }
      }
    };
  }

  /**
   * Writes the sync mark, unless the log is closed: a failed write may have left a gap before it.
   */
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
   * Whether a group may start while others are in flight. The lane and the journal preserve order,
   * but waiting for memory or a sync does not. A small group is held back, so that it can grow.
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
