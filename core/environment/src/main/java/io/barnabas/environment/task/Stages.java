package io.barnabas.environment.task;

import io.barnabas.environment.Shard;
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
 * Ends and combines stages. A stage keeps what its callback throws, so one that is dropped hides
 * it. Handlers that are attached here get the unwrapped cause, after {@link Defects#check}.
 */
public final class Stages {
  private Stages() {}

  /** The end of a chain. Whatever the callback throws is a defect. */
  public static <T> void whenDone(CompletionStage<T> stage, Callback<? super T> callback) {
    CompletionStage<T> unused = stage.whenComplete(callback);
  }

  /** The end of a chain whose expected failures need no reaction here. */
  public static <T> void onSuccess(CompletionStage<T> stage, Success<? super T> callback) {
    CompletionStage<T> unused = stage.whenComplete(callback);
  }

  /** As {@link #onSuccess}, without the result. */
  public static void runAfter(CompletionStage<?> stage, Runnable callback) {
    onSuccess(stage, result -> callback.run());
  }

  /** The end of a chain whose success needs no reaction. */
  public static void onFailure(CompletionStage<?> stage, Consumer<Throwable> callback) {
    whenDone(
        stage,
        (result, cause) -> {
          if (cause != null) {
            callback.accept(cause);
          }
        });
  }

  /** For work that nobody waits for, and whose expected failures need no reaction here. */
  public static void watch(CompletionStage<?> stage) {
    onSuccess(stage, result -> {});
  }

  /** Completes the target as the stage completes. */
  public static <T> void forward(CompletionStage<? extends T> stage, CompletableFuture<T> target) {
    whenDone(stage, (result, failure) -> complete(target, result, failure));
  }

  /** The argument of {@code exceptionally} and {@code exceptionallyCompose}. */
  public static <T> Function<Throwable, T> recovery(Function<Throwable, T> handler) {
    return failure -> handler.apply(Defects.check(failure));
  }

  /** The argument of {@link CompletionStage#handle}. */
  public static <T, R> BiFunction<T, Throwable, R> outcome(Outcome<T, R> handler) {
    return handler;
  }

  /** Succeeds when the stage has completed in any way. */
  public static CompletionStage<Void> settled(CompletionStage<?> stage) {
    return stage.handle(outcome((result, cause) -> null));
  }

  /** Starts the work; what it throws at once fails the stage. */
  public static <T> CompletionStage<T> attempt(Supplier<? extends CompletionStage<T>> work) {
    try {
      return work.get();
    } catch (Throwable e) {
      return CompletableFuture.failedStage(e);
    }
  }

  /** What made a stage fail, without the wrappers of stages. */
  public static Throwable causeOf(Throwable failure) {
    Throwable cause = failure.getCause();
    boolean wraps = failure instanceof CompletionException || failure instanceof ExecutionException;
    return wraps && cause != null ? causeOf(cause) : failure;
  }

  public static CompletionStage<Void> done() {
    return CompletableFuture.completedStage(null);
  }

  /** Runs a message on its receiver: at once if that is the sender, which is the current shard. */
  @SuppressWarnings("ReferenceEquality")
  public static void tell(Shard sender, Shard receiver, Runnable message) {
    if (sender == receiver) {
      message.run();
    } else {
      receiver.execute(message);
    }
  }

  /** Asks the owner, at once if that is the asker. The answer comes on the asker, which calls. */
  @SuppressWarnings("ReferenceEquality")
  public static <R> CompletionStage<R> ask(
      Shard asker, Shard owner, Supplier<CompletionStage<R>> question) {
    return owner == asker ? question.get() : askLater(asker, owner, question);
  }

  /** Asks in a task of its own, wherever both are. Any shard may call. */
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

  /** Completes when all have, also where one has failed. */
  public static CompletionStage<Void> all(List<? extends CompletionStage<?>> stages) {
    // The result has only one of the failures, which could hide a defect among the others.
    stages.forEach(Stages::watch);
    return CompletableFuture.allOf(
        stages.stream()
            .map(CompletionStage::toCompletableFuture)
            .toArray(CompletableFuture[]::new));
  }

  /** Works on all items at once. */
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

  /** Works on all items at once, and completes with the results in their order. */
  public static <T, R> CompletionStage<List<R>> gather(
      Collection<T> items, Function<T, CompletionStage<R>> work) {
    return gather(items.stream().map(work).toList());
  }

  /** Works on so many items at a time, and on no further one after a failure. One shard. */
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

  /** Takes a step until it completes with false, without a chain of stages that grows. */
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

  /** Asks one after the other, until one has an answer. */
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

  /** Its guard is a default method and no wrapper, so that a callback stays one object. */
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
