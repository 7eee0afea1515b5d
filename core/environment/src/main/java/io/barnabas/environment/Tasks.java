package io.barnabas.environment;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The background tasks of one owner, which closes them when it shuts down. Tasks survive any
 * failure: defects are reported, and the shard's {@link Supervisor} lists tasks that keep failing.
 * Task names must be constants. Confined to one shard, but may be created on any thread.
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

  /** Creates the tasks of an owner that has no {@link Shard}. */
  public Tasks(Clock clock, Timers timers, Randomness randomness, Supervisor supervisor) {
    this.clock = clock;
    this.timers = timers;
    this.randomness = randomness;
    this.supervisor = supervisor;
  }

  /** Starts a periodic task, which continues even after a failed run. */
  public Task every(String name, long periodMs, Runnable work) {
    return repeat(name, periodMs, () -> sync(name, work));
  }

  /** Like {@link #every}, for asynchronous work. The period is measured from the end of a run. */
  public Task repeat(String name, long periodMs, Supplier<? extends CompletionStage<?>> work) {
    return loop(name, Backoff.fixed(periodMs), () -> work.get().thenApply(result -> periodMs))
        .runIn(periodMs);
  }

  /**
   * Creates a task without scheduling it. The work must complete on this shard with the delay until
   * its next run in ms, or with {@link Task#IDLE}. A failed run is retried after the back-off.
   */
  public Task loop(String name, Backoff backoff, Supplier<? extends CompletionStage<Long>> work) {
    return new Task(this, name, backoff, work);
  }

  /** Creates an unscheduled task that runs once per scheduling, and is retried if it throws. */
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

  /** Runs the work now, and retries until it succeeds. */
  public <T> CompletionStage<T> retry(
      String name, Backoff backoff, Supplier<? extends CompletionStage<T>> work) {
    return retry(name, backoff, Long.MAX_VALUE, cause -> true, work);
  }

  /**
   * Runs the work now, and retries after retriable failures until the timeout. Fails with the last
   * cause, or with a {@link CancellationException} if {@link #close} is called first.
   *
   * @param work must complete on this shard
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

  /** Prevents further runs. A run in progress is allowed to finish. */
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
