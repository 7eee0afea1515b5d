package io.barnabas.environment.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Defects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class BlockingTaskTest {
  private static final long HOUR_MS = 3_600_000;

  private final Thread.Builder threads = Thread.ofPlatform().daemon();

  @Test
  void itSurvivesAnExceptionAndAnErrorWhichAreCountedUnderItsName() {
    ProcessTasks.forgetDefects();
    AtomicInteger runs = new AtomicInteger();
    CompletableFuture<Void> third = new CompletableFuture<>();
    Runnable work =
        () -> {
          switch (runs.incrementAndGet()) {
            case 1 -> throw new IllegalStateException("planted");
            case 2 -> throw new StackOverflowError("planted");
            default -> third.complete(null);
          }
        };

    BlockingTask task = new BlockingTask(threads, "sample", 0, 1, work);
    third.join();
    task.close();

    assertThat(Defects.drain()).hasSize(2);
    assertThat(ProcessTasks.defects())
        .singleElement()
        .matches(it -> it.task().equals("sample") && it.count() == 2 && it.isRecent());
  }

  @Test
  void aRequestedRunDoesNotWaitForThePeriod() throws InterruptedException {
    Semaphore runs = new Semaphore(0);
    try (var task = new BlockingTask(threads, "sample", HOUR_MS, HOUR_MS, 1, runs::release)) {
      for (int i = 0; i < 3; i++) {
        task.runSoon();
        runs.acquire();
      }
    }
  }

  @Test
  void aRequestedRunWaitsForTheMinimumPause() throws InterruptedException {
    Semaphore runs = new Semaphore(0);
    try (var task = new BlockingTask(threads, "sample", 0, HOUR_MS, HOUR_MS, runs::release)) {
      runs.acquire();
      task.runSoon();
      assertThat(runs.tryAcquire(50, TimeUnit.MILLISECONDS)).isFalse();
    }
  }

  @Test
  void closingInterruptsItsWorkWhoseFailureIsThenNoDefect() throws InterruptedException {
    CompletableFuture<Thread> running = new CompletableFuture<>();
    Runnable work =
        () -> {
          running.complete(Thread.currentThread());
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
        };

    BlockingTask task = new BlockingTask(threads, "sample", 0, 1, work);
    Thread thread = running.join();
    task.close();
    thread.join();

    assertThat(Defects.drain()).isEmpty();
  }
}
