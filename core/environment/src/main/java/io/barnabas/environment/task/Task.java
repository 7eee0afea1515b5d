package io.barnabas.environment.task;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.barnabas.environment.Timers.Timer;
import io.barnabas.environment.task.Supervisor.Trouble;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Named work that runs on a timer, one run at a time. {@link Tasks} makes it. One shard. */
public final class Task {
  /** The pause of a task that waits to be scheduled again. */
  public static final long IDLE = Long.MAX_VALUE;

  /** A run that lasts longer, or is so late, counts as stopped. */
  private static final long STOPPED_AFTER_MS = 120_000;

  /** Fewer failures in a row, or for a shorter time, are part of every failover. */
  private static final int FAILING_AFTER_RUNS = 3;

  private static final long FAILING_AFTER_MS = 30_000;

  private final Tasks owner;
  private final String name;
  private final Backoff backoff;
  private final Supplier<? extends CompletionStage<Long>> work;
  private @Nullable Timer timer;
  private boolean isRunning;
  private boolean isCancelled;

  /** What was asked for during the run. */
  private long wantedMs = IDLE;

  // The supervisor reads these from other threads.
  private volatile long dueNs;
  private volatile long limitMs = STOPPED_AFTER_MS;
  private volatile @Nullable Streak streak;

  /** Failures in a row, from the first to the last. */
  private record Streak(int failures, long sinceNs, long untilNs, String error) {
    boolean isLong() {
      return failures >= FAILING_AFTER_RUNS && untilNs - sinceNs >= nanos(FAILING_AFTER_MS);
    }
  }

  Task(Tasks owner, String name, Backoff backoff, Supplier<? extends CompletionStage<Long>> work) {
    this.owner = owner;
    this.name = name;
    this.backoff = backoff;
    this.work = work;
  }

  /** For a task whose healthy runs can last over two minutes. */
  public Task mayTake(long runMs) {
    limitMs = runMs;
    return this;
  }

  /** Moves the next run, in either direction. During a run, as {@link #runWithin}. */
  public Task runIn(long delayMs) {
    isCancelled = false;
    if (isRunning) {
      wantedMs = Math.min(wantedMs, delayMs);
      return this;
    }
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
    if (delayMs == IDLE || owner.isClosed()) {
      owner.remove(this);
    } else {
      dueNs = nowNs() + nanos(delayMs);
      timer = owner.timers.schedule(delayMs, this::run);
      owner.add(this);
    }
    return this;
  }

  /**
   * Moves the next run forward only. During a run it limits the pause after it, but not the
   * back-off of a failure.
   */
  public void runWithin(long delayMs) {
    if (timer == null || nowNs() + nanos(delayMs) - dueNs < 0) {
      runIn(delayMs);
    }
  }

  /** Runs inside this call, or else right after the run that is under way. */
  public void runNow() {
    if (isRunning) {
      runIn(0);
    } else if (!owner.isClosed()) {
      runIn(IDLE);
      owner.add(this);
      run();
    }
  }

  /** No further run, until it is scheduled again. */
  public void cancel() {
    runIn(IDLE);
    wantedMs = IDLE;
    isCancelled = true;
  }

  /** Whether a run is scheduled or under way. */
  public boolean isActive() {
    return timer != null || isRunning;
  }

  private void run() {
    timer = null;
    isRunning = true;
    wantedMs = IDLE;
    dueNs = nowNs();
    CompletionStage<Long> run = Stages.attempt(work).thenApply(Objects::requireNonNull);
    CompletionStage<Long> unused =
        run.whenComplete((pauseMs, failure) -> Defects.guard(() -> ran(pauseMs, failure)));
  }

  private void ran(Long pauseMs, @Nullable Throwable failure) {
    isRunning = false;
    long nextMs = failure == null ? Math.min(pauseMs, wantedMs) : failed(failure);
    if (failure == null) {
      streak = null;
    }
    runIn(isCancelled ? IDLE : nextMs);
  }

  private long failed(Throwable failure) {
    Throwable cause = Defects.check(name, failure);
    Streak before = streak;
    int failures = before == null ? 1 : before.failures() + 1;
    long nowNs = nowNs();
    Streak now =
        new Streak(failures, before == null ? nowNs : before.sinceNs(), nowNs, cause.toString());
    // Each partition may have a task of this name, and one warning speaks for all.
    boolean isNews = now.isLong() && !owner.supervisor.keepsFailing(name);
    streak = now;
    if (isNews && !Defects.isDefect(cause) && !owner.isClosed()) {
      LoggerFactory.getLogger(Task.class)
          .warn("Task '{}' has failed {} times in a row: {}", name, failures, cause.toString());
    }
    return backoff.pauseMs(failures, owner.randomness);
  }

  boolean keepsFailingAs(String task) {
    Streak now = streak;
    return now != null && now.isLong() && name.equals(task);
  }

  Optional<Trouble> trouble(long nowNs) {
    Streak now = streak;
    int failures = now == null ? 0 : now.failures();
    String error = now == null ? "" : now.error();
    long lateMs = NANOSECONDS.toMillis(nowNs - dueNs);
    if (lateMs > limitMs) {
      return Optional.of(new Trouble(name, true, failures, lateMs, error));
    }
    return now != null && now.isLong()
        ? Optional.of(
            new Trouble(name, false, failures, NANOSECONDS.toMillis(nowNs - now.sinceNs()), error))
        : Optional.empty();
  }

  private long nowNs() {
    return owner.clock.monotonicNs();
  }

  /** Settings say "never" with huge numbers, which must not overflow into "now". */
  static long nanos(long delayMs) {
    return Math.clamp(MILLISECONDS.toNanos(delayMs), 0, Long.MAX_VALUE / 4);
  }
}
