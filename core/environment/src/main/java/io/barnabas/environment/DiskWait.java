package io.barnabas.environment;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Stops waiting for a stalled log directory, so that work across all directories can finish. */
public record DiskWait(Shard shard, Path directory) {
  public static final long STALL_MS = 3_000;
  private static final long CHECK_MS = 1_000;

  /**
   * Returns the work's result, or the fallback if the disk stalls. Started work is not cancelled.
   */
  public <T> CompletionStage<T> orElse(T fallback, Supplier<CompletionStage<T>> work) {
    return or(() -> CompletableFuture.completedStage(fallback), work);
  }

  /** The work's result, or a failure once the disk is stalled. */
  public <T> CompletionStage<T> orFail(
      Function<String, RuntimeException> failure, Supplier<CompletionStage<T>> work) {
    return or(
        () -> CompletableFuture.failedStage(failure.apply(directory + " does not respond")), work);
  }

  private <T> CompletionStage<T> or(
      Supplier<CompletionStage<T>> fallback, Supplier<CompletionStage<T>> work) {
    if (isStalled()) {
      return fallback.get();
    }
    CompletableFuture<T> result = new CompletableFuture<>();
    Stages.forward(Stages.attempt(work), result);
    watch(result, fallback);
    return result;
  }

  private boolean isStalled() {
    return shard.disk().of(directory).isStalled();
  }

  private <T> void watch(CompletableFuture<T> result, Supplier<CompletionStage<T>> fallback) {
    if (!result.isDone()) {
      Timers.Timer timer =
          shard
              .timers()
              .schedule(
                  CHECK_MS,
                  () -> {
                    if (isStalled()) {
                      Stages.forward(fallback.get(), result);
                    }
                    watch(result, fallback);
                  });
      Stages.whenDone(result, (value, failure) -> timer.cancel());
    }
  }
}
