package io.barnabas.environment;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.barnabas.environment.Supervisor.Trouble;
import io.barnabas.environment.Timers.Timer;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Named work that runs on a timer, one run at a time. Created by {@link Tasks}. Confined to one
 * shard.
 */
public final class Task {
  /** The delay that leaves a task idle until it is scheduled again. */
  public static final long IDLE = Long.MAX_VALUE;

  /** A task counts as stopped if a run takes longer than this, or is overdue by this much. */
  private static final long STOPPED_AFTER_MS = 120_000;

  /** A task counts as failing only past both thresholds; every failover causes brief failures. */
  private static final int FAILING_AFTER_RUNS = 3;

  private static final long FAILING_AFTER_MS = 30_000;

  private final Tasks owner;
  private final String name;
  private final Backoff backoff;
  private final Supplier<? extends CompletionStage<Long>> work;
  private @Nullable Timer timer;
  private boolean isRunning;
  private boolean isCancelled;

  /** The shortest delay that was requested during the current run. */
  private long wantedMs = IDLE;

  // Volatile, like the next two fields, because the supervisor reads them from other threads.
  private volatile long dueNs;
  private volatile long limitMs = STOPPED_AFTER_MS;
  private volatile @Nullable Streak streak;

  /** A series of consecutive failures, with the times of the first and the last. */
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

  /** Sets the time limit for a task whose healthy runs can take more than two minutes. */
  public Task mayTake(long runMs) {
    limitMs = runMs;
    return this;
  }

  /** Reschedules the next run, earlier or later. During a run, acts like {@link #runWithin}. */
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
   * Schedules the next run within the delay, and never postpones it. During a run, this caps the
   * following pause, but does not shorten the back-off after a failure.
   */
  public void runWithin(long delayMs) {
    if (timer == null || nowNs() + nanos(delayMs) - dueNs < 0) {
      runIn(delayMs);
    }
  }

  /** Runs the task inline or, if it is already running, right after the current run. */
  public void runNow() {
    if (isRunning) {
      runIn(0);
    } else if (!owner.isClosed()) {
      runIn(IDLE);
      owner.add(this);
      run();
    }
  }

  /** Prevents further runs until the task is scheduled again. */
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
    // Every partition may have a task of this name, so warn only once per name.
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

  /** Clamps the delay, because configs express "never" as a huge number that could overflow. */
  static long nanos(long delayMs) {
    return Math.clamp(MILLISECONDS.toNanos(delayMs), 0, Long.MAX_VALUE / 4);
  }
}
