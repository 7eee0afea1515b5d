package io.barnabas.log.write;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Stages;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogException;
import io.barnabas.log.journal.SegmentRounds;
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

  private static final long MAX_DETOUR_BYTES = 1 << 20;

  /** A round merges a log's groups, so none needs to wait on the shard to grow. */
  private static final int MAX_GROUPS_IN_ROUNDS = 256;

  private final TailWriter tails;
  private final JournaledLog journaled;
  private final Flusher flusher;
  private final TailMemory memory;
  private final SegmentSyncs syncs;
  private final BypassChoice choice;

  private @Nullable CompletionStage<Void> room;
  private int inFlight;
  private boolean isWaiting;
  private boolean isClosed;
  private long markedOffset;

  /** Whether the groups in flight are in rounds. Rounds and lanes keep no order between them. */
  private boolean isInRounds;

  /**
   * The bytes of large groups that used the journal while the flush before a bypass was running.
   */
  private long detourBytes;

  public BypassWriter(TailWriter tails, JournaledLog journaled, Flusher flusher) {
    this.tails = tails;
    this.journaled = journaled;
    this.flusher = flusher;
    this.memory = journaled.memory();
    this.syncs = flusher.syncs();
    this.choice =
        new BypassChoice(
            flusher.state().shard(),
            syncs.scheduler(),
            flusher.state().identity().topicPartition().hashCode(),
            journaled.bypassBytes());
  }

  boolean takes(WriteStep.Group group) {
    boolean isFlood =
        group.position() > 0
            && (detourBytes + group.sizeBytes() > MAX_DETOUR_BYTES
                || flusher.state().isRebuilding());
    return choice.bypasses(group) && (isFlood || flusher.isDurableBefore(group.segment()));
  }

  /**
   * Starts the flush that lets later large groups bypass the journal. It runs after this group's
   * write, because a flush does not sync the directory entry of an empty file.
   */
  void prepareFor(WriteStep.Group group, CompletionStage<Void> written) {
    choice.reconsider(group.segment());
    if (!choice.bypasses(group)) {
      return;
    }
    boolean isPreparing = detourBytes > 0;
    detourBytes += group.sizeBytes();
    if (!isPreparing) {
      // Defer the flush, because the queue updates the written offset in a later callback.
      CompletableFuture<Void> noted = new CompletableFuture<>();
      Stages.whenDone(
          written, (_, _) -> flusher.state().shard().execute(() -> Stages.forward(written, noted)));
      Stages.whenDone(
          noted.thenCompose(_ -> isClosed ? Stages.done() : flusher.sync()),
          (_, _) -> detourBytes = 0);
    }
  }

  private boolean usesRounds() {
    return choice.usesRounds() && !flusher.state().isRebuilding();
  }

  @Override
  public CompletionStage<Void> write(WriteStep.Group group) {
    isWaiting = true;
    isInRounds = inFlight++ == 0 ? usesRounds() : isInRounds;
    choice.noteBypassing(group);
    choice.reconsider(group.segment());
    return prepare(group.segment())
        .thenCompose(_ -> isInRounds ? writeInRound(group) : writeOnLanes(group))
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

  /** Copies the group into the in-memory tail, so that tailing readers need not wait for I/O. */
  private CompletionStage<Void> copyToTail(WriteStep.Group group) {
    CompletionStage<Void> reserved = isClosed ? closed() : memory.reserve(group.sizeBytes());
    room = reserved;
    return reserved.thenRun(
        () -> {
          isWaiting = false;
          tails.tailAt(group.segment(), group.position()).append(group.batches());
        });
  }

  private CompletionStage<Void> writeInRound(WriteStep.Group group) {
    return copyToTail(group)
        .thenCompose(
            _ -> {
              var append =
                  new SegmentRounds.Append(
                      group.segment().paths().log(),
                      group.position(),
                      group.batches(),
                      FileChange.work(flusher.writeBack().takeForSync()));
              return syncs.ofRound(journaled.bypass(append));
            });
  }

  /** A rebuild waits for its turn before it takes memory, which other logs' appends need too. */
  private CompletionStage<Void> writeOnLanes(WriteStep.Group group) {
    DiskUse use = flusher.state().isRebuilding() ? DiskUse.REBUILD : DiskUse.APPEND;
    boolean waits = use == DiskUse.REBUILD && !flusher.state().isRebuildUrgent();
    if (use == DiskUse.REBUILD && !waits) {
      syncs.scheduler().noteUrgentRebuild();
    }
    return syncs
        .turn(waits ? use : DiskUse.APPEND)
        .run(() -> copyToTail(group).thenCompose(_ -> writeAndSync(group, use)));
  }

  /** Writes and syncs use separate lanes, so the next group is written while this one syncs. */
  private CompletionStage<Void> writeAndSync(WriteStep.Group group, DiskUse use) {
    SegmentWrite write = writeOf(group);
    return tails
        .lane()
        .submit(
            volume -> {
              VolumeFile file = write.run(volume);
              if (use == DiskUse.APPEND) {
                file.cache().startWriteBack(group.position(), group.sizeBytes());
              }
              return file;
            })
        .handle(outcome((file, error) -> syncs.ofSegment(use, syncOf(group, use, file, error))))
        .thenCompose(stage -> stage);
  }

  private static SegmentWrite writeOf(WriteStep.Group group) {
    List<ByteBuffer> bytes = group.batches().stream().map(ByteBuffer::duplicate).toList();
    return new SegmentWrite(group.segment().paths(), group.position(), bytes);
  }

  /** Defers a write failure to the sync step, so that earlier groups complete first. */
  private FileChange syncOf(
      WriteStep.Group group, DiskUse use, VolumeFile written, @Nullable Throwable error) {
    SegmentWrite again = writeOf(group);
    FileChange earlier = flusher.writeBack().takeForSync();
    boolean isUrgent = flusher.state().isRebuildUrgent();
    return volume -> {
      if (error != null) {
        throw error instanceof IOException known ? known : new IOException(error);
      }
      try (written) {
        earlier.make(volume);
        if (use == DiskUse.REBUILD && isUrgent) {
          // All at once, or each piece would wait behind the commits of other logs.
          written.cache().startWriteBack(group.position(), group.sizeBytes());
        } else if (use == DiskUse.REBUILD) {
          written.cache().writeBack(group.position(), group.endPosition(), volume.meter());
        }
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
    inFlight--;
    choice.noteBusy();
    flusher.noteBypassed(group.endOffset());
    group.segment().noteWritten(group.endPosition());
    tails.noteInFile(group.segment(), group.endPosition());
    journaled.noteBypassed(group.sizeBytes());
  }

  /**
   * Whether a group may start while others are in flight. The lane and the journal preserve order,
   * but waiting for memory or a sync does not. Outside rounds a small group is held back, so that
   * it can grow.
   */
  @Override
  public boolean mayFollow(WriteStep.Group group) {
    return !isWaiting
        && !memory.isShort()
        && isInRounds == usesRounds()
        && (isInRounds || group.sizeBytes() >= journaled.bypassBytes());
  }

  @Override
  public int maxUnderWay() {
    return isInRounds ? MAX_GROUPS_IN_ROUNDS : LogWriter.super.maxUnderWay();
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
