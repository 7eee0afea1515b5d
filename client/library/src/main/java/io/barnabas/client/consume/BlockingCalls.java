package io.barnabas.client.consume;

import io.barnabas.client.ClientException;
import io.barnabas.client.network.ClientLoop;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Blocks a consumer's thread on work done by the client's I/O thread. Inside {@link #within}, a
 * deadline or a wakeup ends the wait. Confined to the consumer's thread, except for {@code wakeUp}.
 *
 * <p>Internal: applications have no use for it.
 */
public final class BlockingCalls {
  private final ClientLoop loop;
  private final AtomicBoolean isWoken = new AtomicBoolean();
  private volatile @Nullable CompletableFuture<?> wakeable;
  private OptionalLong deadlineNs = OptionalLong.empty();
  private OptionalLong closedByNs = OptionalLong.empty();

  BlockingCalls(ClientLoop loop) {
    this.loop = loop;
  }

  /** Runs consumer calls under one shared timeout, and lets a wakeup interrupt them. */
  public <R> R within(Duration timeout, Supplier<R> calls) {
    OptionalLong outer = deadlineNs;
    deadlineNs = OptionalLong.of(after(timeout));
    try {
      return calls.get();
    } finally {
      deadlineNs = outer;
    }
  }

  /** Runs work on the client's I/O thread and waits for the result. */
  public <R> R call(Supplier<? extends CompletionStage<R>> work) {
    loop.requireOtherThread();
    CompletableFuture<R> result = loop.begin(work);
    if (closedByNs.isPresent()) {
      return ClientLoop.await(
          result,
          msUntil(closedByNs.getAsLong()),
          () -> "the group did not respond before the consumer was closed");
    }
    return deadlineNs.isPresent()
        ? awaitWakeably(result, msUntil(deadlineNs.getAsLong()))
        : ClientLoop.await(result);
  }

  private <R> R awaitWakeably(CompletableFuture<R> result, long timeoutMs) {
    wakeable = result;
    try {
      throwIfWoken();
      return ClientLoop.await(
          result,
          timeoutMs,
          () -> "the cluster did not complete the call within " + timeoutMs + " ms");
    } catch (WakeupException e) {
      isWoken.set(false);
      throw e;
    } finally {
      wakeable = null;
    }
  }

  /**
   * Waits for the reader's next step. An interrupt ends the wait without losing a step that is
   * already being delivered.
   */
  Step nextStep(Reader reader, long endNs) {
    loop.requireOtherThread();
    CompletableFuture<Step> step =
        loop.begin(
            () ->
                isWoken.get()
                    ? CompletableFuture.completedStage(new Step.Woken())
                    : reader.poll(msUntil(endNs)));
    if (!ClientLoop.awaitEnd(step, Long.MAX_VALUE)) {
      loop.tell(reader::wakeUp);
    }
    try {
      return step.join();
    } catch (CompletionException e) {
      throw ClientException.of(e);
    }
  }

  void wakeUp() {
    isWoken.set(true);
    CompletableFuture<?> waiting = wakeable;
    if (waiting != null) {
      waiting.completeExceptionally(new WakeupException());
    }
  }

  void throwIfWoken() {
    if (isWoken.getAndSet(false)) {
      throw new WakeupException();
    }
    if (Thread.currentThread().isInterrupted()) {
      throw new ClientException("interrupted", new InterruptedException());
    }
  }

  /** Sets the close deadline, which replaces the timeouts and wakeups of all later calls. */
  void closeBy(long timeNs) {
    closedByNs = OptionalLong.of(timeNs);
  }

  /**
   * Returns a deadline. Clamps the duration, because users' values for "forever" overflow
   * nanoseconds.
   */
  static long after(Duration time) {
    return System.nanoTime()
        + Math.clamp(TimeUnit.NANOSECONDS.convert(time), 0, Long.MAX_VALUE / 4);
  }

  static long msUntil(long timeNs) {
    return Math.max(0, Math.ceilDiv(timeNs - System.nanoTime(), 1_000_000));
  }
}
