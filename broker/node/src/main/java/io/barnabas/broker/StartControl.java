package io.barnabas.broker;

import io.barnabas.environment.Clock;
import io.barnabas.environment.SteadyClock;
import io.barnabas.environment.real.SystemClock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Lets whoever starts a node follow the start, and end it.
 *
 * @param abandoned once it completes, a start that waits for other nodes fails
 * @param onControllerWait gets each wait for the controllers or ZooKeeper as it begins
 * @param onRecovery gets the recovery of the log directories as it begins
 * @param clock the clock of a node on a real machine
 */
public record StartControl(
    CompletionStage<?> abandoned,
    Consumer<CompletionStage<?>> onControllerWait,
    Consumer<CompletionStage<?>> onRecovery,
    Clock clock) {
  public static StartControl none() {
    return until(new CompletableFuture<>());
  }

  public static StartControl until(CompletionStage<?> abandoned) {
    return new StartControl(abandoned, _ -> {}, _ -> {}, new SteadyClock(new SystemClock()));
  }
}
