package io.barnabas.environment;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Terminates and combines chains of completion stages. A stage captures its callback's exception,
 * so discarding the stage would hide the exception. Handlers attached here receive the unwrapped
 * cause, after {@link Defects#check}.
 */
public final class Stages {
  private Stages() {}

  /** Terminates a chain. Any exception from the callback is reported as a defect. */
  public static <T> void whenDone(CompletionStage<T> stage, Callback<? super T> callback) {
    CompletionStage<T> unused = stage.whenComplete(callback);
  }

  /** Terminates a chain with a callback for success. Expected failures are ignored. */
  public static <T> void onSuccess(CompletionStage<T> stage, Success<? super T> callback) {
    CompletionStage<T> unused = stage.whenComplete(callback);
  }

  /** Like {@link #onSuccess}, for a callback that does not need the result. */
  public static void runAfter(CompletionStage<?> stage, Runnable callback) {
    onSuccess(stage, result -> callback.run());
  }

  /** Terminates a chain with a callback for failure. */
  public static void onFailure(CompletionStage<?> stage, Consumer<Throwable> callback) {
    whenDone(
        stage,
        (result, cause) -> {
          if (cause != null) {
            callback.accept(cause);
          }
        });
  }

  /** Terminates a fire-and-forget chain. Reports defects and ignores expected failures. */
  public static void watch(CompletionStage<?> stage) {
    onSuccess(stage, result -> {});
  }

  /** Completes the target with the stage's result or failure. */
  public static <T> void forward(CompletionStage<? extends T> stage, CompletableFuture<T> target) {
    whenDone(stage, (result, failure) -> complete(target, result, failure));
  }

  /**
   * Wraps a handler for {@code exceptionally} or {@code exceptionallyCompose} to report defects.
   */
  public static <T> Function<Throwable, T> recovery(Function<Throwable, T> handler) {
    return failure -> handler.apply(Defects.check(failure));
  }

  /** Wraps a handler for {@link CompletionStage#handle} to report defects. */
  public static <T, R> BiFunction<T, Throwable, R> outcome(Outcome<T, R> handler) {
    return handler;
  }

  /** Succeeds when the stage has completed in any way. */
  public static CompletionStage<Void> settled(CompletionStage<?> stage) {
    return stage.handle(outcome((result, cause) -> null));
  }

  /** Starts the work, and turns a synchronous exception into a failed stage. */
  public static <T> CompletionStage<T> attempt(Supplier<? extends CompletionStage<T>> work) {
    try {
      return work.get();
    } catch (Throwable e) {
      return CompletableFuture.failedStage(e);
    }
  }

  /** Returns the cause of a stage's failure, without completion and execution wrappers. */
  public static Throwable causeOf(Throwable failure) {
    Throwable cause = failure.getCause();
    boolean wraps = failure instanceof CompletionException || failure instanceof ExecutionException;
    return wraps && cause != null ? causeOf(cause) : failure;
  }

  public static CompletionStage<Void> done() {
    return CompletableFuture.completedStage(null);
  }

  /** Runs a task on the receiver shard, inline if that is the sender. Call on the sender shard. */
  @SuppressWarnings("ReferenceEquality")
  public static void tell(Shard sender, Shard receiver, Runnable message) {
    if (sender == receiver) {
      message.run();
    } else {
      receiver.execute(message);
    }
  }

  /**
   * Runs work on the {@code owner} shard, inline if that is also the {@code asker}. Call on the
   * {@code asker} shard, where the result also completes.
   */
  @SuppressWarnings("ReferenceEquality")
  public static <R> CompletionStage<R> ask(
      Shard asker, Shard owner, Supplier<CompletionStage<R>> question) {
    return owner == asker ? question.get() : askLater(asker, owner, question);
  }

  /** Like {@link #ask}, but never runs the work inline. May be called from any shard. */
  public static <R> CompletionStage<R> askLater(
      Shard asker, Shard owner, Supplier<CompletionStage<R>> question) {
    CompletableFuture<R> answer = new CompletableFuture<>();
    Callback<R> reply = (result, failure) -> asker.execute(() -> complete(answer, result, failure));
    owner.execute(() -> whenDone(attempt(question), reply));
    return answer;
  }

  /** Completes a future with the failure, if there is one, and else with the result. */
  public static <R> void complete(
      CompletableFuture<R> future, R result, @Nullable Throwable failure) {
    if (failure == null) {
      future.complete(result);
    } else {
      future.completeExceptionally(failure);
    }
  }

  /** Completes on the shard after the delay. */
  public static CompletionStage<Void> after(Shard shard, long delayMs) {
    CompletableFuture<Void> pause = new CompletableFuture<>();
    shard.timers().schedule(delayMs, () -> pause.complete(null));
    return pause;
  }

  /**
   * Completes like the stage, or with {@code otherwise} after the timeout. Confined to the shard.
   */
  public static <T> CompletionStage<T> within(
      Shard shard, long timeoutMs, CompletionStage<T> stage, T otherwise) {
    return race(shard, timeoutMs, stage, result -> result.complete(otherwise));
  }

  /** Completes like the stage, or fails after the timeout. Confined to the shard. */
  public static <T> CompletionStage<T> failAfter(
      Shard shard, long timeoutMs, CompletionStage<T> stage, Supplier<Exception> failure) {
    return race(shard, timeoutMs, stage, result -> result.completeExceptionally(failure.get()));
  }

  private static <T> CompletionStage<T> race(
      Shard shard,
      long timeoutMs,
      CompletionStage<T> stage,
      Consumer<CompletableFuture<T>> onTimeout) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Timers.Timer timer = shard.timers().schedule(timeoutMs, () -> onTimeout.accept(result));
    forward(stage.whenComplete((value, failure) -> timer.cancel()), result);
    return result;
  }

  /** Completes only when all stages have completed, even if one fails earlier. */
  public static CompletionStage<Void> all(List<? extends CompletionStage<?>> stages) {
    // The result has only one of the failures, which could hide a defect among the others.
    stages.forEach(Stages::watch);
    return CompletableFuture.allOf(
        stages.stream()
            .map(CompletionStage::toCompletableFuture)
            .toArray(CompletableFuture[]::new));
  }

  /** Runs the work on all items concurrently. */
  public static <T> CompletionStage<Void> all(
      Collection<T> items, Function<T, CompletionStage<?>> work) {
    return all(items.stream().map(work).toList());
  }

  /** Completes as {@link #all(List)} does, with the results in the order of the stages. */
  public static <T> CompletionStage<List<T>> gather(
      List<? extends CompletionStage<? extends T>> stages) {
    List<CompletableFuture<? extends T>> futures = new ArrayList<>(stages.size());
    stages.forEach(stage -> futures.add(stage.toCompletableFuture()));
    return all(futures)
        .thenApply(
            done -> {
              List<T> results = new ArrayList<>(futures.size());
              futures.forEach(future -> results.add(future.join()));
              return results;
            });
  }

  /** Runs the work on all items concurrently, and completes with the results in item order. */
  public static <T, R> CompletionStage<List<R>> gather(
      Collection<T> items, Function<T, CompletionStage<R>> work) {
    return gather(items.stream().map(work).toList());
  }

  /**
   * Runs the work on up to {@code width} items at a time, and starts no more after a failure.
   * Confined to one shard.
   */
  public static <T> CompletionStage<Void> each(
      Shard shard, Collection<T> items, int width, Function<T, CompletionStage<?>> work) {
    Queue<T> left = new ArrayDeque<>(items);
    Supplier<CompletionStage<Boolean>> step =
        () ->
            left.isEmpty()
                ? CompletableFuture.completedStage(false)
                : work.apply(left.remove()).thenApply(result -> true);
    return all(
        IntStream.range(0, width)
            .mapToObj(i -> repeat(shard, step).whenComplete((result, failure) -> left.clear()))
            .toList());
  }

  /** Repeats a step until it completes with false, without building a growing chain of stages. */
  public static CompletionStage<Void> repeat(Shard shard, Supplier<CompletionStage<Boolean>> step) {
    CompletableFuture<Void> end = new CompletableFuture<>();
    repeat(shard, step, end);
    return end;
  }

  private static void repeat(
      Shard shard, Supplier<CompletionStage<Boolean>> step, CompletableFuture<Void> end) {
    Callback<Boolean> next =
        (goesOn, cause) -> {
          if (cause != null) {
            end.completeExceptionally(cause);
          } else if (goesOn) {
            repeat(shard, step, end);
          } else {
            end.complete(null);
          }
        };
    shard.execute(() -> whenDone(attempt(step), next));
  }

  /** Tries the items in order, and completes with the first non-empty result. */
  public static <T, R> CompletionStage<Optional<R>> first(
      Iterator<T> items, Function<T, CompletionStage<Optional<R>>> question) {
    return !items.hasNext()
        ? CompletableFuture.completedStage(Optional.empty())
        : question
            .apply(items.next())
            .thenCompose(
                found ->
                    found.isPresent()
                        ? CompletableFuture.completedStage(found)
                        : first(items, question));
  }

  /** A callback that reports defects. Uses a default method to avoid allocating a wrapper. */
  public interface Callback<T> extends BiConsumer<T, Throwable> {
    void done(T result, @Nullable Throwable cause);

    @Override
    default void accept(T result, @Nullable Throwable failure) {
      try {
        done(result, failure == null ? null : Defects.check(failure));
      } catch (Throwable e) {
        Defects.report(e);
      }
    }
  }

  /** See {@link #onSuccess}. */
  public interface Success<T> extends Callback<T> {
    void succeeded(T result);

    @Override
    default void done(T result, @Nullable Throwable cause) {
      if (cause == null) {
        succeeded(result);
      }
    }
  }

  /** See {@link #outcome}. */
  public interface Outcome<T, R> extends BiFunction<T, Throwable, R> {
    @Nullable R of(T result, @Nullable Throwable cause);

    @Override
    default @Nullable R apply(T result, @Nullable Throwable failure) {
      return of(result, failure == null ? null : Defects.check(failure));
    }
  }
}
