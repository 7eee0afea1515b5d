package io.barnabas.replication;

import io.barnabas.environment.DeadlineTimer;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Keeps those who wait until all replicas that count have come as far as an offset. To be used on
 * the partition's shard.
 */
final class OffsetWaiters {
  private static final Comparator<Waiting> BY_OFFSET = Comparator.comparingLong(Waiting::offset);

  private final PriorityQueue<Waiting> waiting = new PriorityQueue<>(1, BY_OFFSET);
  private final DeadlineTimer deadlines;
  private final InSyncChanges controller;
  private final String whenLate;

  private record Waiting(long offset, long deadlineNs, CompletableFuture<Long> answer) {}

  /**
   * @param whenLate what those are told whose time is over
   */
  OffsetWaiters(ReplicaWorld world, String whenLate) {
    this.deadlines = new DeadlineTimer(world.shard(), this::expire);
    this.controller = world.inSyncChanges();
    this.whenLate = whenLate;
  }

  /**
   * Completes with how far the replicas are, when that is far enough; fails when the time is over.
   */
  CompletionStage<Long> add(long offset, int timeoutMs) {
    long deadlineNs = deadlines.after(timeoutMs);
    Waiting added = new Waiting(offset, deadlineNs, new CompletableFuture<>());
    waiting.add(added);
    deadlines.watch(deadlineNs);
    return added.answer();
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** All replicas that count have come as far as an offset. */
  void complete(long reached) {
    while (!waiting.isEmpty() && waiting.peek().offset() <= reached) {
      waiting.remove().answer().complete(reached);
    }
  }

  private long expire(long nowNs) {
    List<Waiting> late = waiting.stream().filter(each -> each.deadlineNs() <= nowNs).toList();
    waiting.removeAll(late);
    late.forEach(each -> each.answer().completeExceptionally(lateness()));
    return waiting.stream().mapToLong(Waiting::deadlineNs).min().orElse(DeadlineTimer.NONE);
  }

  /** After a time-out, a client comes here again. The other error has it ask who leads now. */
  private RefusedException lateness() {
    return new RefusedException(
        controller.isOutOfTouch() ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.REQUEST_TIMED_OUT,
        whenLate);
  }

  void fail(RuntimeException why) {
    List<Waiting> all = new ArrayList<>(waiting);
    waiting.clear();
    deadlines.cancel();
    all.forEach(each -> each.answer().completeExceptionally(why));
  }
}
