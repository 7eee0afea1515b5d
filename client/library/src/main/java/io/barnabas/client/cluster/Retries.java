package io.barnabas.client.cluster;

import io.barnabas.client.ClientException;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Repeats work that failed for a reason that may pass: a broken connection, a leader that moved.
 * One shard.
 *
 * <p>Internal: applications have no use for it.
 *
 * @param backoffMs pause after the first failure ({@code retry.backoff.ms}); each further one
 *     doubles it
 * @param maxBackoffMs the longest pause ({@code retry.backoff.max.ms})
 */
public record Retries(Shard shard, long backoffMs, long maxBackoffMs) {
  /** The pause after so many failures in a row, a little different each time. */
  public long pauseMs(int failures) {
    return new Backoff(backoffMs, maxBackoffMs).pauseMs(failures, shard.randomness());
  }

  /**
   * The result of the first attempt that succeeds, or the last failure.
   *
   * @param patienceMs how long, counted from now
   */
  public <R> CompletionStage<R> repeat(
      long patienceMs, Supplier<? extends CompletionStage<R>> work) {
    long deadlineNs =
        shard.clock().monotonicNs()
            + Math.min(TimeUnit.MILLISECONDS.toNanos(patienceMs), Long.MAX_VALUE / 4);
    CompletableFuture<R> result = new CompletableFuture<>();
    attempt(work, deadlineNs, 1, result);
    return result;
  }

  private <R> void attempt(
      Supplier<? extends CompletionStage<R>> work,
      long deadlineNs,
      int number,
      CompletableFuture<R> result) {
    CompletionStage<R> attempt;
    try {
      attempt = work.get();
    } catch (RuntimeException e) {
      result.completeExceptionally(ClientException.of(e));
      return;
    }
    Stages.whenDone(
        attempt,
        (value, failure) -> {
          if (failure == null) {
            result.complete(value);
          } else if (mayPass(failure, deadlineNs)) {
            shard
                .timers()
                .schedule(pauseMs(number), () -> attempt(work, deadlineNs, number + 1, result));
          } else {
            result.completeExceptionally(ClientException.of(failure));
          }
        });
  }

  private boolean mayPass(Throwable failure, long deadlineNs) {
    return ClientException.of(failure).isRetriable()
        && shard.clock().monotonicNs() - deadlineNs < 0;
  }
}
