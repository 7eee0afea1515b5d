package io.barnabas.log.write;

import io.barnabas.environment.Stages;
import io.barnabas.log.LogException;
import io.barnabas.log.segment.TailMemory;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * {@code log.durability=journal}: batches count as written when the journal has made them durable.
 * They stay in memory until they are in their segment.
 *
 * <p>Between what is durable in segments and what is in the journal nothing may be missing, or
 * recovery could not join them. So what a log has from before its first entry is synced first.
 */
public final class JournalWriter implements LogWriter {
  private final TailMemory memory;
  private final TailWriter tails;
  private final JournaledLog journaled;
  private final Supplier<CompletionStage<Void>> makeDurable;
  private boolean isJoined;
  private boolean isWaiting;
  private boolean isClosed;
  private @Nullable CompletionStage<Void> room;

  /**
   * @param makeDurable syncs what the log has so far
   */
  public JournalWriter(
      TailMemory memory,
      TailWriter tails,
      JournaledLog journaled,
      Supplier<CompletionStage<Void>> makeDurable) {
    this.memory = memory;
    this.tails = tails;
    this.journaled = journaled;
    this.makeDurable = makeDurable;
  }

  @Override
  public CompletionStage<Void> write(WriteStep.Group group) {
    isWaiting = true;
    CompletionStage<Long> committed =
        isJoined && !tails.isBehind() && !journaled.isFull() && memory.hasRoomFor(group.sizeBytes())
            ? Stages.attempt(() -> commit(group))
            : joined()
                .thenCompose(_ -> tails.progress())
                .thenCompose(_ -> journaled.room())
                .thenCompose(_ -> roomFor(group))
                .thenCompose(_ -> commit(group));
    if (group.hasSideWrites()) {
      return committed
          .thenAccept(sequence -> journaled.note(sequence, group.endOffset()))
          .thenCompose(_ -> group.sideWrites())
          .thenRun(() -> onWritten(group));
    }
    return committed.thenAccept(
        sequence -> {
          journaled.note(sequence, group.endOffset());
          onWritten(group);
        });
  }

  private void onWritten(WriteStep.Group group) {
    group.segment().noteWritten(group.endPosition());
    tails.onWritten();
    journaled.noteWrittenToTail();
  }

  /** The journal keeps the order; waiting for memory, write-back or the first sync would not. */
  @Override
  public boolean mayFollow(WriteStep.Group group) {
    return isJoined && !isWaiting && !memory.isShort();
  }

  /** Whether a group has come this way since the log was opened, or written in another way. */
  boolean isJoined() {
    return isJoined;
  }

  private CompletionStage<Void> joined() {
    return isJoined
        ? CompletableFuture.completedFuture(null)
        : makeDurable.get().thenRun(() -> isJoined = true);
  }

  /** The batches have been written in another way: they must be synced before the next entry. */
  void separate() {
    isJoined = false;
  }

  /** At most one group waits: none follows while memory is short. */
  private CompletionStage<Void> roomFor(WriteStep.Group group) {
    if (isClosed) {
      throw new LogException.Unavailable("The log is closed");
    }
    CompletionStage<Void> reserved = memory.reserve(group.endPosition() - group.position());
    room = reserved;
    return reserved;
  }

  private CompletionStage<Long> commit(WriteStep.Group group) {
    isWaiting = false;
    List<ByteBuffer> batches = group.batches();
    tails.tailAt(group.segment(), group.position()).append(batches);
    return journaled.append(
        group.segment().baseOffset(), group.baseOffset(), group.endOffset(), batches);
  }

  @Override
  public CompletionStage<Void> settle() {
    return tails.settle();
  }

  /**
   * The tails' memory goes with their segments. After a failure a group may still wait for some: it
   * must not come to the journal without what was to come before it.
   */
  @Override
  public void close() {
    isClosed = true;
    if (room != null) {
      memory.giveUp(room);
    }
  }
}
