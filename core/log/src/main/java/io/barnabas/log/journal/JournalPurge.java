package io.barnabas.log.journal;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the deletion of the journal's files after a log has erased records. A reused file keeps
 * its old content until it is overwritten, which may take months on a quiet node.
 */
final class JournalPurge {
  /** Each purge flushes all logs, so the erasures of this time share one. */
  static final long DELAY_MS = 120_000;

  private final Shard home;
  private final Function<JournalRequest.Purge, CompletionStage<Boolean>> purge;

  private @Nullable Task task;
  private boolean hasErased;
  private volatile boolean isClosed;

  /**
   * @param purge gives whether files from before the last erasure are left
   */
  JournalPurge(Shard home, Function<JournalRequest.Purge, CompletionStage<Boolean>> purge) {
    this.home = home;
    this.purge = purge;
  }

  /** Any shard. */
  void noteErased() {
    JournalCommits.execute(home, this::schedule);
  }

  private void schedule() {
    if (task == null) {
      task = new Tasks(home).loop("journal purge", Backoff.fixed(DELAY_MS), this::run);
    }
    hasErased = true;
    task.runWithin(DELAY_MS);
  }

  private CompletionStage<Long> run() {
    if (isClosed) {
      return CompletableFuture.completedStage(Task.IDLE);
    }
    var request = new JournalRequest.Purge(!hasErased);
    hasErased = false;
    return purge
        .apply(request)
        .whenComplete((_, failure) -> hasErased |= failure != null)
        .thenApply(areLeft -> areLeft || hasErased ? DELAY_MS : Task.IDLE);
  }

  /** Any shard. */
  void close() {
    isClosed = true;
  }
}
