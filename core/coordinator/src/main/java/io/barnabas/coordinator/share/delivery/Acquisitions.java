package io.barnabas.coordinator.share.delivery;

import io.barnabas.environment.Defects;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the acquisitions of one share partition one at a time, reading the log for each. */
final class Acquisitions {
  /**
   * After this many reads, a member gets the records acquired so far, and the next member is
   * served.
   */
  private static final int MAX_READS = 16;

  private static final int MIN_READ_BYTES = 4 << 10;

  private record Turn(Demand demand, CompletableFuture<Acquired> result) {}

  private final WindowAdmission intake;
  private final Supplier<ShareSettings> settings;
  private final Consumer<Acquired> onAcquired;
  private final Queue<Turn> turns = new ArrayDeque<>();
  private boolean isReading;
  private boolean isAdvancing;
  private long bytesPerRecord = 256;

  /**
   * @param onAcquired called after each acquisition, which may have changed the window
   */
  Acquisitions(
      WindowAdmission intake, Supplier<ShareSettings> settings, Consumer<Acquired> onAcquired) {
    this.intake = intake;
    this.settings = settings;
    this.onAcquired = onAcquired;
  }

  CompletionStage<Acquired> add(Demand demand) {
    Turn turn = new Turn(demand, new CompletableFuture<>());
    turns.add(turn);
    advance();
    return turn.result();
  }

  boolean isIdle() {
    return turns.isEmpty();
  }

  void fail(RefusedException why) {
    List<Turn> all = List.copyOf(turns);
    turns.clear();
    all.forEach(turn -> turn.result().completeExceptionally(why));
  }

  /**
   * Loops instead of recursing, because thousands of queued acquisitions may find nothing and
   * complete immediately.
   */
  private void advance() {
    if (isAdvancing) {
      return;
    }
    isAdvancing = true;
    try {
      while (!isReading && !turns.isEmpty()) {
        isReading = true;
        Turn turn = turns.element();
        read(turn, new Acquisition(intake, settings.get(), turn.demand()), MAX_READS);
      }
    } finally {
      isAdvancing = false;
    }
  }

  private void read(Turn turn, Acquisition acquisition, int readsLeft) {
    long offset = readsLeft == 0 ? WindowAdmission.NONE : acquisition.nextOffset();
    if (offset == WindowAdmission.NONE) {
      end(turn, acquisition, null);
      return;
    }
    boolean isReadCommitted = settings.get().isReadCommitted();
    long end = intake.log().endOffset(isReadCommitted);
    long expectedBytes = Math.max(MIN_READ_BYTES, acquisition.missingRecords() * bytesPerRecord);
    int maxBytes = (int) Math.min(expectedBytes, acquisition.missingBytes());
    Stages.whenDone(
        Stages.attempt(() -> intake.log().read(offset, maxBytes, isReadCommitted))
            .thenAccept(
                slice -> {
                  if (!turn.result().isDone()) {
                    take(acquisition, offset, end, slice);
                  }
                }),
        (_, failure) -> {
          if (turn.result().isDone()) {
            return;
          }
          if (failure == null || offset < intake.log().startOffset()) {
            read(turn, acquisition, readsLeft - 1);
          } else {
            end(turn, acquisition, failure);
          }
        });
  }

  private void take(Acquisition acquisition, long offset, long end, ShareLog.Slice slice) {
    if (!slice.batches().hasRemaining()) {
      intake.onEmpty(offset, end);
      return;
    }
    RecordBatch first = RecordBatches.withPartialTail(slice.batches()).iterator().next();
    bytesPerRecord = first.sizeBytes() / Math.max(1, first.recordCount()) * 5L / 4;
    acquisition.take(offset, slice);
  }

  /**
   * Records acquired before a failure are still delivered. The next acquisition hits the failure
   * again.
   */
  private void end(Turn turn, Acquisition acquisition, @Nullable Throwable failure) {
    Acquired acquired = acquisition.result();
    turns.remove();
    isReading = false;
    Defects.guard(() -> onAcquired.accept(acquired));
    if (failure != null && acquisition.isEmpty()) {
      turn.result().completeExceptionally(failure);
    } else {
      turn.result().complete(acquired);
    }
    advance();
  }
}
