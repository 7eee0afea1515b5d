package io.barnabas.coordinator.runtime;

import static io.barnabas.environment.Stages.outcome;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.record.InvalidBatchException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Replays a coordinator's log from its beginning, a slice in a turn of the shard, so that the
 * shard's other work is not held up. To be used once, on the shard.
 *
 * <p>A log replays state that has expired since, and whose memory may be lent by now. So beyond the
 * budget's limit only one log goes on: it gives that state back before the next brings its own.
 */
final class LogLoad {

  /** A few milliseconds' work; and not large enough to be kept apart by the garbage collector. */
  private static final int SLICE_BYTES = 256 * 1024;

  private static final long DONE = -1;
  private static final long POLL_MS = 5;
  private static final long LOST_START_POLL_MS = 100;

  private final Shard shard;
  private final CoordinatorLog coordinatorLog;
  private final BatchReplay replay;
  private final StateBudget budget;
  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private final long begunNs;
  private final boolean takesUncommittedEnd;

  private long bytes;
  private boolean hasTurn;

  LogLoad(
      Shard shard,
      CoordinatorLog coordinatorLog,
      BatchReplay replay,
      StateBudget budget,
      boolean takesUncommittedEnd) {
    this.takesUncommittedEnd = takesUncommittedEnd;
    this.shard = shard;
    this.coordinatorLog = coordinatorLog;
    this.replay = replay;
    this.budget = budget;
    this.begunNs = shard.clock().monotonicNs();
  }

  /** Completes when the log is replayed; fails if it can't be read. */
  CompletionStage<Void> run() {
    Stages.whenDone(done, (_, _) -> endTurn());
    readOn();
    return done;
  }

  /** Stops soon, and cancels its stage. */
  void cancel() {
    done.cancel(false);
  }

  /** Of the log, read so far. */
  long bytes() {
    return bytes;
  }

  long durationNs() {
    return shard.clock().monotonicNs() - begunNs;
  }

  private void readOn() {
    if (!done.isDone()) {
      Stages.whenDone(Stages.attempt(this::step), this::onStep);
    }
  }

  private void onStep(Long pauseMs, @Nullable Throwable failure) {
    if (failure != null) {
      done.completeExceptionally(failure);
    } else if (pauseMs == 0) {
      shard.execute(this::readOn);
    } else if (pauseMs == DONE) {
      done.complete(null);
    } else {
      shard.timers().schedule(pauseMs, this::readOn);
    }
  }

  /** Completes with the pause before the next step. */
  private CompletionStage<Long> step() {
    if (coordinatorLog.awaitsLostStart()) {
      // Without those records, groups would reset their offsets and transactions be forgotten.
      endTurn();
      return completedStage(LOST_START_POLL_MS);
    }
    // Retention may remove what was still to be read.
    replay.skipTo(coordinatorLog.startOffset());
    long offset = replay.nextOffset();
    long committed = coordinatorLog.committedOffset();
    if (offset >= coordinatorLog.endOffset()) {
      return completedStage(DONE);
    }
    boolean isCommitted = offset < committed;
    if (!isCommitted && !(takesUncommittedEnd && coordinatorLog.lacksReplicas())) {
      endTurn();
      return completedStage(POLL_MS);
    }
    if (!mayReplay()) {
      return completedStage(POLL_MS);
    }
    return (isCommitted
            ? coordinatorLog.read(offset, SLICE_BYTES)
            : coordinatorLog.readUncommitted(offset, SLICE_BYTES))
        .handle(outcome((slice, failure) -> onSlice(committed, slice, failure)));
  }

  private boolean mayReplay() {
    if (!budget.isOverLimit()) {
      return true;
    }
    hasTurn = hasTurn || budget.tryTakeLoadTurn();
    return hasTurn;
  }

  private void endTurn() {
    if (hasTurn) {
      hasTurn = false;
      budget.endLoadTurn();
    }
  }

  private long onSlice(long committed, ByteBuffer slice, @Nullable Throwable failure) {
    if (done.isDone()) {
      return DONE;
    }
    if (failure != null) {
      if (replay.nextOffset() >= coordinatorLog.startOffset()) {
        done.completeExceptionally(failure);
      }
    } else if (!slice.hasRemaining()) {
      if (replay.nextOffset() >= committed) {
        return POLL_MS; // the end is still being written
      }
      replay.skipTo(committed); // compaction has left nothing there
    } else if (mayReplay()) {
      replay(slice);
    }
    return 0;
  }

  private void replay(ByteBuffer slice) {
    long before = replay.nextOffset();
    replay.replay(slice);
    if (replay.nextOffset() == before || replay.nextOffset() > coordinatorLog.endOffset()) {
      throw new InvalidBatchException(
          InvalidBatchException.Reason.CORRUPT_MESSAGE,
          "a batch header at or after offset %d is corrupt".formatted(before));
    }
    bytes += slice.remaining();
  }
}
