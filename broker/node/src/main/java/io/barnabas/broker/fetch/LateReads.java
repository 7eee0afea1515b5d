package io.barnabas.broker.fetch;

import io.barnabas.environment.DeadlineTimer;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.replication.FetchPartition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Stops one slow log directory from delaying a fetch that spans several. A read that times out
 * continues in the background and fills the page cache, and no fetch retries it until it ends. The
 * retry gets more time, so that a slow disk still makes progress. Confined to one shard.
 */
final class LateReads {
  private static final long PATIENCE_MS = 1_000;

  /** Must be below a client's request timeout. */
  private static final long MAX_PATIENCE_MS = 20_000;

  private final Shard shard;
  private final DeadlineTimer timer;
  private final Queue<Read> reads = new PriorityQueue<>(Comparator.comparingLong(Read::deadlineNs));
  private final Map<FetchPartition, Long> repeatMs = new HashMap<>();
  private final Set<FetchPartition> late = new HashSet<>();

  private record Read(FetchPartition wanted, long deadlineNs, CompletableFuture<?> result) {}

  LateReads(Shard shard) {
    this.shard = shard;
    timer = new DeadlineTimer(shard, this::expire);
  }

  boolean contains(FetchPartition wanted) {
    return !late.isEmpty() && late.contains(wanted);
  }

  /** Fails with {@link TimeoutException} if the read is late, and then discards its result. */
  <T> CompletionStage<T> limit(
      FetchPartition wanted, CompletionStage<T> read, Consumer<T> discard) {
    if (read.toCompletableFuture().isDone()) {
      return read;
    }
    long startNs = shard.clock().monotonicNs();
    CompletableFuture<T> result = new CompletableFuture<>();
    Stages.whenDone(
        read,
        (value, failure) -> {
          if (!(failure == null ? result.complete(value) : result.completeExceptionally(failure))) {
            allowRepeat(wanted, startNs);
            Stages.onSuccess(read, discard::accept);
          }
          while (!reads.isEmpty() && reads.element().result().isDone()) {
            reads.remove();
          }
        });
    reads.add(new Read(wanted, timer.after(repeatMs.getOrDefault(wanted, PATIENCE_MS)), result));
    timer.watch(reads.element().deadlineNs());
    return result;
  }

  private void allowRepeat(FetchPartition wanted, long startNs) {
    long tookMs = TimeUnit.NANOSECONDS.toMillis(shard.clock().monotonicNs() - startNs);
    long patienceMs = Math.min(2 * tookMs, MAX_PATIENCE_MS);
    late.remove(wanted);
    repeatMs.put(wanted, patienceMs);
    shard.timers().schedule(MAX_PATIENCE_MS, () -> repeatMs.remove(wanted, patienceMs));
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
