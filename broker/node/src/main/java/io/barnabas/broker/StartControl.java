package io.barnabas.broker;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Lets whoever starts a node follow the start, and end it.
 *
 * @param abandoned once it completes, a start that waits for other nodes fails
 * @param onControllerWait gets each wait for the controllers or ZooKeeper as it begins
 * @param onRecovery gets the recovery of the log directories as it begins
 */
public record StartControl(
    CompletionStage<?> abandoned,
    Consumer<CompletionStage<?>> onControllerWait,
    Consumer<CompletionStage<?>> onRecovery) {
  public static StartControl none() {
    return until(new CompletableFuture<>());
  }

  public static StartControl until(CompletionStage<?> abandoned) {
    return new StartControl(abandoned, _ -> {}, _ -> {});
  }
}
