package io.barnabas.benchmarks.endurance;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Threads that each repeat a round of work. A round that throws an exception is retried, as an
 * application would while a node restarts. An error, or a worker that stays stuck, fails the run.
 */
final class Workers {
  /** Generous, so that a busy machine does not fail the run. */
  static final Duration PATIENCE = Duration.ofMinutes(3);

  static final Duration STEP = Duration.ofSeconds(2);

  private static final long SESSION_NS = TimeUnit.SECONDS.toNanos(40);

  interface Round {
    void run() throws Exception;
  }

  private final List<Thread> threads = new ArrayList<>();
  private final Map<String, Long> deadlinesNs = new ConcurrentHashMap<>();
  private final Set<String> unproven = ConcurrentHashMap.newKeySet();
  private final AtomicReference<@Nullable Error> failure = new AtomicReference<>();
  private final CountDownLatch stop = new CountDownLatch(1);

  /** Rounds start at a fixed period, so that the stored bytes do not follow the machine's load. */
  void repeat(String name, Duration period, Round round) {
    unproven.add(name);
    extendDeadline(name, period);
    threads.add(Thread.ofPlatform().name(name).daemon().start(() -> work(name, period, round)));
  }

  private void work(String name, Duration period, Round round) {
    long startNs = System.nanoTime();
    while (awaitTick(startNs, period)) {
      try {
        round.run();
        unproven.remove(name);
        extendDeadline(name, period);
      } catch (Exception e) {
        String cause = e.toString().lines().findFirst().orElse("");
        System.out.println(Instant.now() + " " + name + " failed, retrying: " + cause);
      } catch (Error e) {
        failure.compareAndSet(null, e);
        return;
      }
    }
    deadlinesNs.remove(name);
  }

  private void extendDeadline(String name, Duration period) {
    deadlinesNs.put(name, System.nanoTime() + SESSION_NS + period.plus(PATIENCE).toNanos());
  }

  /** Repeats a step for the lifetime of one client, which is short so that clients churn. */
  void session(Round step) throws Exception {
    long startNs = System.nanoTime();
    do {
      step.run();
    } while (awaitTick(startNs, STEP) && System.nanoTime() - startNs < SESSION_NS);
  }

  /** Returns false once the workers are stopped. */
  private boolean awaitTick(long startNs, Duration period) {
    long leftNs = period.toNanos() - (System.nanoTime() - startNs) % period.toNanos();
    try {
      return !stop.await(leftNs, TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  void check() {
    Error error = failure.get();
    if (error != null) {
      throw error;
    }
    deadlinesNs.forEach(
        (name, dueNs) ->
            Ledger.require(System.nanoTime() - dueNs < 0, name + " makes no progress"));
  }

  boolean isStopped() {
    return stop.getCount() == 0;
  }

  void stop() {
    stop.countDown();
  }

  /** Lets the current rounds end, and fails if a worker never completed one. */
  void finish() throws InterruptedException {
    stop();
    for (Thread thread : threads) {
      while (!thread.join(Duration.ofSeconds(1))) {
        check();
      }
    }
    check();
    Ledger.require(unproven.isEmpty(), "These never succeeded: " + unproven);
  }
}
