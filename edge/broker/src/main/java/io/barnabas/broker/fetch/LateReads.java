package io.barnabas.broker.fetch;

import io.barnabas.environment.DeadlineTimer;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.replication.fetch.FetchPartition;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Keeps a fetch over several log directories from waiting for one of them. A late read goes on, and
 * fills the page cache; until it ends, no fetch repeats it. One shard.
 */
final class LateReads {
  private static final long PATIENCE_MS = 1_000;

  private final DeadlineTimer timer;
  private final ArrayDeque<Read> reads = new ArrayDeque<>();
  private final Set<FetchPartition> late = new HashSet<>();

  private record Read(FetchPartition wanted, long deadlineNs, CompletableFuture<?> result) {}

  LateReads(Shard shard) {
    timer = new DeadlineTimer(shard, this::expire);
  }

  boolean contains(FetchPartition wanted) {
    return !late.isEmpty() && late.contains(wanted);
  }

  /** Fails with {@link TimeoutException} if the read is late, and then discards its result. */
  <T> CompletionStage<T> limit(
      FetchPartition wanted, CompletionStage<T> read, Consumer<T> discard) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Stages.whenDone(
        read,
        (value, failure) -> {
          if (!(failure == null ? result.complete(value) : result.completeExceptionally(failure))) {
            late.remove(wanted);
            Stages.onSuccess(read, discard::accept);
          }
          while (!reads.isEmpty() && reads.element().result().isDone()) {
            reads.remove();
          }
        });
    if (!result.isDone()) {
      reads.add(new Read(wanted, timer.after(PATIENCE_MS), result));
      timer.watch(reads.element().deadlineNs());
    }
    return result;
  }

  private long expire(long nowNs) {
    while (!reads.isEmpty() && reads.element().deadlineNs() <= nowNs) {
      Read read = reads.remove();
      if (!read.result().isDone()) {
        late.add(read.wanted());
        read.result().completeExceptionally(new TimeoutException());
      }
    }
    return reads.isEmpty() ? DeadlineTimer.NONE : reads.element().deadlineNs();
  }
}
