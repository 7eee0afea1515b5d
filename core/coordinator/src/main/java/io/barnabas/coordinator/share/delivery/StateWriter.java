package io.barnabas.coordinator.share.delivery;

import io.barnabas.coordinator.share.state.ShareProgress;
import io.barnabas.environment.DeadlineTimer;
import io.barnabas.environment.Shard;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Persists a window's changes, one write at a time, batching the changes made in between. A failed
 * write may still have been committed, so it is retried until it succeeds or is fenced.
 */
final class StateWriter {
  /**
   * Long enough for a coordinator failover, and shorter than clients' {@code request.timeout.ms}.
   */
  private static final long MAX_WAIT_MS = 20_000;

  private record Waiter(long write, long deadlineNs, CompletableFuture<Void> stored) {}

  private final CoordinatorCalls calls;
  private final RecordWindow window;
  private final Runnable onStored;
  private final Queue<Waiter> waiters = new ArrayDeque<>();
  private final DeadlineTimer timer;
  private boolean isWriting;

  StateWriter(Shard shard, CoordinatorCalls calls, RecordWindow window, Runnable onStored) {
    this.calls = calls;
    this.window = window;
    this.onStored = onStored;
    this.timer = new DeadlineTimer(shard, this::expire);
  }

  void write(ShareSettings settings) {
    if (isWriting || !window.hasChanges()) {
      return;
    }
    isWriting = true;
    ShareProgress progress = window.beginWrite(settings.scheduling().countsUnfinishedOnly());
    calls.write(
        progress,
        () -> {
          isWriting = false;
          window.onStored(progress);
          onStored.run();
          while (!waiters.isEmpty() && waiters.element().write() <= window.storedWrite()) {
            waiters.remove().stored().complete(null);
          }
        });
  }

  boolean isIdle() {
    return window.neededWrite() <= window.storedWrite();
  }

  /** Completes when all changes so far are committed. */
  CompletionStage<Void> whenStored() {
    if (isIdle()) {
      return CompletableFuture.completedStage(null);
    }
    var waiter =
        new Waiter(window.neededWrite(), timer.after(MAX_WAIT_MS), new CompletableFuture<>());
    waiters.add(waiter);
    timer.watch(waiter.deadlineNs());
    return waiter.stored();
  }

  private long expire(long nowNs) {
    while (!waiters.isEmpty() && waiters.element().deadlineNs() <= nowNs) {
      var why =
          new RefusedException(
              ErrorCode.COORDINATOR_NOT_AVAILABLE,
              "The share coordinator has not stored the acknowledgement in time; it may still do so");
      waiters.remove().stored().completeExceptionally(why);
    }
    return waiters.isEmpty() ? DeadlineTimer.NONE : waiters.element().deadlineNs();
  }

  void fail(RefusedException why) {
    timer.cancel();
    while (!waiters.isEmpty()) {
      waiters.remove().stored().completeExceptionally(why);
    }
  }
}
