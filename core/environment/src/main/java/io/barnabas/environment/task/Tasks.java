package io.barnabas.environment.task;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Randomness;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The background work of one owner, which ends with it. No failure ends a task: a defect is
 * reported, and the shard's {@link Supervisor} names a task that keeps failing. Task names are
 * constants. One shard; it may be created on any thread.
 */
public final class Tasks {
  private static final Backoff AFTER_DEFECT = new Backoff(100, 30_000);
  private static final CompletionStage<Long> IDLE = CompletableFuture.completedStage(Task.IDLE);

  final Clock clock;
  final Timers timers;
  final Randomness randomness;
  final Supervisor supervisor;
  private final Set<Task> active = new LinkedHashSet<>();
  private final Set<Runnable> retryCancellers = new LinkedHashSet<>();
  private boolean isClosed;

  public Tasks(Shard shard) {
    this(shard.clock(), shard.timers(), shard.randomness(), shard.supervisor());
  }

  /** For an owner that has only these parts of a shard. */
  public Tasks(Clock clock, Timers timers, Randomness randomness, Supervisor supervisor) {
    this.clock = clock;
    this.timers = timers;
    this.randomness = randomness;
    this.supervisor = supervisor;
  }

  /** Starts work that runs after each period, also when the last run has failed. */
  public Task every(String name, long periodMs, Runnable work) {
    return repeat(name, periodMs, () -> sync(name, work));
  }

  /** As {@link #every}, for work that completes later. The period counts from its end. */
  public Task repeat(String name, long periodMs, Supplier<? extends CompletionStage<?>> work) {
    return loop(name, Backoff.fixed(periodMs), () -> work.get().thenApply(result -> periodMs))
        .runIn(periodMs);
  }

  /**
   * Work that completes on this shard with the pause before its next run, in ms, or with {@link
   * Task#IDLE}. A failed run is followed by the back-off. It is not scheduled yet.
   */
  public Task loop(String name, Backoff backoff, Supplier<? extends CompletionStage<Long>> work) {
    return new Task(this, name, backoff, work);
  }

  /** Work that runs once each time it is scheduled, and again if it throws. Not scheduled yet. */
  public Task timer(String name, Runnable work) {
    return loop(name, AFTER_DEFECT, () -> sync(name, work));
  }

  private static CompletionStage<Long> sync(String name, Runnable work) {
    try {
      work.run();
      return IDLE;
    } catch (Throwable e) {
      Defects.report(name, e);
      return CompletableFuture.failedStage(e);
    }
  }

  /** Attempts the work at once, and again until it succeeds. */
  public <T> CompletionStage<T> retry(
      String name, Backoff backoff, Supplier<? extends CompletionStage<T>> work) {
    return retry(name, backoff, Long.MAX_VALUE, cause -> true, work);
  }

  /**
   * Attempts the work at once, and again after each retriable failure within the time-out. Fails
   * with the last cause, or with a {@link CancellationException} if the owner ends first.
   *
   * @param work completes on this shard
   */
  public <T> CompletionStage<T> retry(
      String name,
      Backoff backoff,
      long timeoutMs,
      Predicate<Throwable> isRetriable,
      Supplier<? extends CompletionStage<T>> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable canceller = () -> result.cancel(false);
    if (isClosed) {
      canceller.run();
      return result;
    }
    retryCancellers.add(canceller);
    long endNs = clock.monotonicNs() + Task.nanos(timeoutMs);
    Stages.Outcome<T, CompletionStage<Long>> attempted =
        (value, cause) -> {
          if (cause != null && clock.monotonicNs() - endNs < 0 && isRetriable.test(cause)) {
            return CompletableFuture.failedStage(cause);
          }
          retryCancellers.remove(canceller);
          if (cause == null) {
            result.complete(value);
          } else {
            result.completeExceptionally(cause);
          }
          return IDLE;
        };
    loop(name, backoff, () -> Stages.attempt(work).handle(attempted).thenCompose(next -> next))
        .runNow();
    return result;
  }

  public boolean isClosed() {
    return isClosed;
  }

  /** Nothing starts from now on. A run that is under way goes on to its end. */
  public void close() {
    isClosed = true;
    List.copyOf(active).forEach(Task::cancel);
    List.copyOf(retryCancellers).forEach(Runnable::run);
    retryCancellers.clear();
  }

  void add(Task task) {
    if (active.add(task)) {
      supervisor.add(task);
    }
  }

  void remove(Task task) {
    if (active.remove(task)) {
      supervisor.remove(task);
    }
  }
}
