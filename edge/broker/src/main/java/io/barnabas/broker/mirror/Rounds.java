package io.barnabas.broker.mirror;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.environment.task.Stages;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Runs one round after the other. Each completes with the pause after it, in ms. One shard. */
final class Rounds {
  /** Changes that come together wake it once. */
  private static final long WAKE_MS = 20;

  private static final long RETRY_MS = 1_000;

  private final Shard shard;
  private final Supplier<CompletionStage<Long>> round;
  private @Nullable Timer next;
  private boolean isRunning;
  private boolean isWoken;
  private boolean isClosed;

  Rounds(Shard shard, Supplier<CompletionStage<Long>> round) {
    this.shard = shard;
    this.round = round;
  }

  /** Cuts the current or next pause short. */
  void wake() {
    if (!isWoken && !isRunning) {
      schedule(WAKE_MS);
    }
    isWoken = true;
  }

  void close() {
    isClosed = true;
    schedule(0);
  }

  private void schedule(long pauseMs) {
    if (next != null) {
      next.cancel();
    }
    next = isClosed ? null : shard.timers().schedule(pauseMs, this::run);
  }

  private void run() {
    isRunning = true;
    isWoken = false;
    Stages.whenDone(
        Stages.done().thenCompose(_ -> round.get()),
        (pauseMs, failure) -> {
          if (failure != null) {
            LoggerFactory.getLogger(Rounds.class)
                .error("A mirror link's coordinator failed", failure);
          }
          isRunning = false;
          schedule(failure != null ? RETRY_MS : isWoken ? WAKE_MS : pauseMs);
        });
  }
}
