package io.barnabas.log.write;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.environment.DiskScheduler;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogException;
import io.barnabas.log.state.LogState;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the syncs and write-backs of one log. The system may report a lost write to only one of
 * them. So none succeeds after one has failed, or while one on another thread may yet fail.
 * Confined to the log's shard.
 */
final class SegmentSyncs {
  private final Shard shard;
  private final DiskScheduler scheduler;
  private final Lane lane;
  private final Consumer<Throwable> onFailure;
  private final Sequence onLane = new Sequence();
  private final Sequence inRounds = new Sequence();
  private @Nullable Throwable failure;

  /** Calls on segment files that end in the order of their start. */
  private static final class Sequence {
    long started;
    long ended;
    @Nullable ArrayDeque<Held> held;
  }

  /** A result that waits until this many calls of the other sequence have ended. */
  private record Held(CompletableFuture<Void> result, long othersEnded) {}

  SegmentSyncs(LogState state, Lane lane, Consumer<Throwable> onFailure) {
    this.shard = state.shard();
    this.scheduler = shard.disk().of(state.identity().directory()).scheduler(shard.clock());
    this.lane = lane;
    this.onFailure = onFailure;
  }

  DiskScheduler scheduler() {
    return scheduler;
  }

  DiskScheduler.Turn turn(DiskUse use) {
    return scheduler.turn(shard, use);
  }

  /** Does work that syncs a segment, or waits for its write-back. */
  CompletionStage<Void> ofSegment(DiskUse use, FileChange work) {
    return follow(submit(use, work), onLane, inRounds);
  }

  /** Does work that syncs only other files, so that no append has to wait for it. */
  CompletionStage<Void> ofOtherFiles(FileChange work) {
    return submit(DiskUse.FLUSH, work)
        .whenComplete((_, error) -> note(error))
        .handle(outcome((_, _) -> unlessFailed()))
        .thenCompose(stage -> stage);
  }

  /** Follows a write that was given to {@link SegmentRounds}. */
  CompletionStage<Void> ofRound(CompletionStage<?> synced) {
    return follow(synced, inRounds, onLane);
  }

  CompletionStage<Void> unlessFailed() {
    return failure == null
        ? Stages.done()
        : CompletableFuture.failedFuture(
            new LogException.StorageFailure("The log can't be synced: " + failure, failure));
  }

  private CompletionStage<?> submit(DiskUse use, FileChange work) {
    return lane.submit(scheduler.metered(use, FileChange.work(work)));
  }

  private CompletionStage<Void> follow(CompletionStage<?> call, Sequence own, Sequence other) {
    CompletableFuture<Void> result = new CompletableFuture<>();
    own.started++;
    Stages.whenDone(
        call,
        (_, error) -> {
          own.ended++;
          if (own.held == null) {
            own.held = new ArrayDeque<>(1);
          }
          own.held.add(new Held(result, other.started));
          note(error);
          release(other, own);
          release(own, other);
        });
    return result.thenCompose(_ -> unlessFailed());
  }

  private static void release(Sequence own, Sequence other) {
    ArrayDeque<Held> held = own.held;
    while (held != null && !held.isEmpty() && held.getFirst().othersEnded() <= other.ended) {
      held.removeFirst().result().complete(null);
    }
  }

  private void note(@Nullable Throwable error) {
    if (error != null) {
      failure = Stages.causeOf(error);
      onFailure.accept(failure);
    }
  }
}
