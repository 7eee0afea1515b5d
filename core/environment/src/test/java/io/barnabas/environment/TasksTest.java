package io.barnabas.environment;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Supervisor.Trouble;
import io.barnabas.environment.real.SystemRandomness;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TasksTest {
  private static final Backoff BACKOFF = new Backoff(10, 40);

  private final ManualShard shard = new ManualShard();
  private final Tasks tasks = new Tasks(shard);
  private final List<Long> runs = new ArrayList<>();

  private void run() {
    runs.add(shard.wallMs());
  }

  private <T> CompletionStage<T> runAndFail() {
    run();
    return failedStage(new IOException("away"));
  }

  @Test
  void aPeriodicTaskSurvivesADefectWhichIsCountedUnderItsName() {
    tasks.every(
        "survivor",
        100,
        () -> {
          run();
          throw new IllegalStateException("planted");
        });
    shard.pass(300);
    assertThat(runs).containsExactly(100L, 200L, 300L);
    assertThat(Defects.drain()).hasSize(3);
    assertThat(Defects.counts()).containsEntry("survivor", 3L);
  }

  @Test
  void aDefectWithoutAStackIsCountedOnceForEachRun() {
    RuntimeException shared = new NullPointerException();
    shared.setStackTrace(new StackTraceElement[0]);
    tasks.loop("stackless", BACKOFF, () -> failedStage(shared)).runNow();
    shard.pass(10);
    assertThat(Defects.drain()).containsExactly(shared, shared);
    assertThat(Defects.counts()).containsEntry("stackless", 2L);
  }

  @Test
  void aLoopBacksOffAfterFailuresAndStartsOverAfterASuccess() {
    tasks.loop("loop", BACKOFF, () -> runs.size() == 4 ? succeed(5) : runAndFail()).runNow();
    shard.pass(125);
    assertThat(runs).containsExactly(0L, 10L, 30L, 70L, 110L, 115L, 125L);
  }

  private CompletionStage<Long> succeed(long pauseMs) {
    run();
    return completedStage(pauseMs);
  }

  @Test
  void aLoopThatCompletesWithoutAPauseIsADefectAndGoesOn() {
    tasks.loop("null", BACKOFF, () -> runs.add(0L) ? completedStage(null) : succeed(0)).runNow();
    shard.pass(10);
    assertThat(runs).hasSize(2);
    assertThat(Defects.drain()).isNotEmpty();
  }

  @Test
  void aWakeUpDuringARunIsKeptAndRunsNeverOverlap() {
    CompletableFuture<Long> first = new CompletableFuture<>();
    Task task = tasks.loop("woken", BACKOFF, () -> runs.add(shard.wallMs()) ? first : succeed(0));
    task.runNow();
    task.runWithin(20);
    shard.pass(100);
    first.complete(Task.IDLE);
    shard.pass(1_000);
    assertThat(runs).containsExactly(0L, 120L);
    assertThat(task.isActive()).isFalse();
  }

  @Test
  void runInMovesARunEitherWayAndRunWithinOnlyForward() {
    Task task = tasks.timer("moved", this::run).runIn(10).runIn(50);
    task.runWithin(70);
    task.runWithin(Long.MAX_VALUE - 1);
    shard.pass(100);
    task.runIn(50).runWithin(5);
    shard.pass(100);
    assertThat(runs).containsExactly(50L, 105L);
  }

  @Test
  void aTaskCancelledDuringItsRunIsNotRepeated() {
    CompletableFuture<Void> first = new CompletableFuture<>();
    Task task = tasks.repeat("cancelled", 10, () -> first.thenRun(this::run));
    shard.pass(10);
    task.cancel();
    first.complete(null);
    shard.pass(100);
    assertThat(runs).hasSize(1);
  }

  @Test
  void everythingEndsWithItsOwner() {
    Task periodic = tasks.every("periodic", 100, this::run);
    CompletionStage<Object> retried = tasks.retry("retried", BACKOFF, this::runAndFail);
    tasks.close();
    periodic.runIn(1).runNow();
    assertThat(shard.timerCount()).isZero();
    shard.pass(1_000_000);
    assertThat(runs).containsExactly(0L);
    assertThat(retried).isCancelled();
    assertThat(tasks.retry("late", BACKOFF, this::runAndFail)).isCompletedExceptionally();
    assertThat(shard.supervisor().troubles()).isEmpty();
  }

  @Test
  void aRetryEndsWithTheFirstSuccess() {
    CompletionStage<Long> result =
        tasks.retry("retry", BACKOFF, () -> runs.size() < 2 ? runAndFail() : succeed(7));
    shard.pass(1_000);
    assertThat(runs).containsExactly(0L, 10L, 30L);
    assertThat(result).isCompletedWithValue(7L);
  }

  @Test
  void aRetryGivesUpAfterItsTimeoutOrAFailureThatIsNotRetriable() {
    CompletionStage<Object> late = tasks.retry("late", BACKOFF, 25, _ -> true, this::runAndFail);
    CompletionStage<Object> fatal = tasks.retry("fatal", BACKOFF, 25, _ -> false, this::runAndFail);
    shard.pass(1_000);
    assertThat(runs).containsExactly(0L, 0L, 10L, 30L);
    assertThat(late).isCompletedExceptionally();
    assertThat(fatal.toCompletableFuture().exceptionNow()).isInstanceOf(IOException.class);
  }

  @Test
  void theSupervisorNamesATaskThatKeepsFailingUntilItSucceeds() {
    tasks.repeat("upload", 10_000, () -> runs.size() < 5 ? runAndFail() : succeed(0));
    shard.pass(30_000);
    assertThat(shard.supervisor().troubles()).isEmpty();
    shard.pass(10_000);
    assertThat(shard.supervisor().troubles())
        .containsExactly(new Trouble("upload", false, 4, 30_000, "java.io.IOException: away"));
    shard.pass(20_000);
    assertThat(shard.supervisor().troubles()).isEmpty();
  }

  @Test
  void theSupervisorNamesARunThatDoesNotEndAndATaskOnAStuckShard() {
    tasks.repeat("hung", 1, CompletableFuture::new);
    tasks.repeat("slow", 1, CompletableFuture::new).mayTake(3_600_000);
    tasks.every("healthy", 1_000, this::run);
    shard.pass(130_000);
    assertThat(shard.supervisor().troubles())
        .containsExactly(new Trouble("hung", true, 0, 129_999, ""));
    shard.stall(130_000);
    assertThat(shard.supervisor().troubles()).map(Trouble::task).containsExactly("healthy", "hung");
  }

  @Test
  void aBackoffHasJitterAndDoesNotOverflow() {
    SystemRandomness randomness = new SystemRandomness();
    assertThat(Stream.generate(() -> new Backoff(100, 1_000).pauseMs(99, randomness)).limit(500))
        .allMatch(it -> it >= 800 && it <= 1_200)
        .anyMatch(it -> it != 1_000);
    assertThat(new Backoff(100, Long.MAX_VALUE).pauseMs(Integer.MAX_VALUE, randomness))
        .isPositive();
    assertThat(Backoff.fixed(0).pauseMs(3, randomness)).isZero();
  }
}
