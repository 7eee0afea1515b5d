package io.barnabas.replication.remote;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Shard;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Combines the stages of this package, and reads their failures. */
final class Stages {
  private Stages() {}

  static CompletionStage<Void> done() {
    return CompletableFuture.completedStage(null);
  }

  /** Completes when all have, also where one has failed. */
  static CompletionStage<Void> all(List<? extends CompletionStage<?>> stages) {
    return CompletableFuture.allOf(
        stages.stream()
            .map(CompletionStage::toCompletableFuture)
            .toArray(CompletableFuture[]::new));
  }

  static CompletionStage<Void> after(Shard shard, long delayMs) {
    CompletableFuture<Void> pause = new CompletableFuture<>();
    shard.timers().schedule(delayMs, () -> pause.complete(null));
    return pause;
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

  static Throwable causeOf(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? causeOf(cause) : failure;
  }

  /** Whether an object is missing or corrupt. */
  static boolean isLoss(Throwable failure) {
    return causeOf(failure) instanceof ObjectStoreException known
        && (known.reason() == ObjectStoreException.Reason.MISSING
            || known.reason() == ObjectStoreException.Reason.CORRUPT);
  }
}
