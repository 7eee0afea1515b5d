package io.barnabas.coordinator.runtime;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Answers those who have waited too long for a commit, which a disk may keep from coming; it may
 * come all the same. Looks at what waits a few times in the time-out, as a timer for each batch
 * would cost more than it is worth. To be used on one shard.
 */
final class CommitTimeout {
  private static final int LOOKS = 4;

  private final Clock clock;
  private final CoordinatorLog coordinatorLog;
  private final Supplier<Collection<PendingBatch>> uncommitted;
  private final Consumer<RefusedException> undo;
  private final Task look;

  /**
   * @param undo fails and undoes all that is not committed, so that reads need not wait for it
   */
  CommitTimeout(
      Clock clock,
      Tasks tasks,
      CoordinatorLog coordinatorLog,
      Supplier<Collection<PendingBatch>> uncommitted,
      Consumer<RefusedException> undo) {
    this.undo = undo;
    this.clock = clock;
    this.coordinatorLog = coordinatorLog;
    this.uncommitted = uncommitted;
    look = tasks.timer("commit timeout", this::look);
  }

  /** Something waits to be committed. */
  void watch() {
    if (!look.isActive()) {
      look.runIn(pauseMs());
    }
  }

  private long pauseMs() {
    return Math.max(1, coordinatorLog.commitTimeoutMs() / LOOKS);
  }

  /** Whether a batch should have been committed by now. */
  boolean isOver(PendingBatch batch) {
    long timeoutNs = TimeUnit.MILLISECONDS.toNanos(coordinatorLog.commitTimeoutMs());
    return clock.monotonicNs() - batch.begunNs() >= timeoutNs;
  }

  private void look() {
    Collection<PendingBatch> batches = uncommitted.get();
    if (batches.stream().anyMatch(this::isOver) && coordinatorLog.lacksReplicas()) {
      undo.accept(tooLate());
      return;
    }
    for (PendingBatch batch : batches) {
      if (isOver(batch)) {
        batch.giveUp(tooLate());
      }
    }
    if (!batches.isEmpty()) {
      look.runIn(pauseMs());
    }
  }

  RefusedException tooLate() {
    return new RefusedException(
        ErrorCode.COORDINATOR_NOT_AVAILABLE,
        "%s has committed nothing for %d ms"
            .formatted(coordinatorLog.name(), coordinatorLog.commitTimeoutMs()));
  }
}
