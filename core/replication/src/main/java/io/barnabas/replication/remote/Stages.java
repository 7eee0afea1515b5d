package io.barnabas.replication.remote;

import io.barnabas.environment.Internal;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Combines stages, and reads their failures. */
@Internal
public final class Stages {
  private Stages() {}

  public static CompletionStage<Void> done() {
    return CompletableFuture.completedStage(null);
  }

  /** Completes when all have, also where one has failed. */
  static CompletionStage<Void> all(List<? extends CompletionStage<?>> stages) {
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

  public static CompletionStage<Void> after(Shard shard, long delayMs) {
    CompletableFuture<Void> pause = new CompletableFuture<>();
    shard.timers().schedule(delayMs, () -> pause.complete(null));
    return pause;
  }

  /** Works on so many items at a time, and on no further one after a failure. One shard. */
  public static <T> CompletionStage<Void> each(
      Shard shard, Collection<T> items, int width, Function<T, CompletionStage<?>> work) {
    Queue<T> left = new ArrayDeque<>(items);
    return all(
        IntStream.range(0, width)
            .mapToObj(
                _ ->
                    repeat(
                            shard,
                            () ->
                                left.isEmpty()
                                    ? CompletableFuture.completedStage(false)
                                    : work.apply(left.remove()).thenApply(_ -> true))
                        .whenComplete((_, _) -> left.clear()))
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
    CompletableFuture<Void> turn = new CompletableFuture<>();
    shard.execute(() -> turn.complete(null));
    CompletionStage<Boolean> _ =
        turn.thenCompose(_ -> step.get())
            .whenComplete(
                (goesOn, failure) -> {
                  if (failure != null) {
                    end.completeExceptionally(failure);
                  } else if (goesOn) {
                    repeat(shard, step, end);
                  } else {
                    end.complete(null);
                  }
                });
  }

  /** Asks one after the other, until one has an answer. */
  static <T, R> CompletionStage<Optional<R>> first(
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

  public static Throwable causeOf(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? causeOf(cause) : failure;
  }

  /** Whether an object is missing or corrupt. */
  public static boolean isLoss(Throwable failure) {
    return causeOf(failure) instanceof ObjectStoreException known
        && (known.reason() == ObjectStoreException.Reason.MISSING
            || known.reason() == ObjectStoreException.Reason.CORRUPT);
  }
}
