package io.barnabas.server;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Shuts the broker down on a signal, also during its start. A node that waits for its quorum has
 * removed its clean shutdown marks, and must restore them to be spared a recovery.
 */
final class ShutdownHook {
  /** A start that can't be abandoned by then ends as a crash would. */
  private static final int ABANDON_SECONDS = 10;

  private final CompletableFuture<Void> requested = new CompletableFuture<>();
  private final CompletableFuture<Runnable> shutdown = new CompletableFuture<>();
  private final Runnable withoutBroker;

  private ShutdownHook(Runnable withoutBroker) {
    this.withoutBroker = withoutBroker;
  }

  /**
   * @param first runs as soon as the signal arrives
   * @param withoutBroker runs last if the broker has not started
   */
  static ShutdownHook install(Runnable first, Runnable withoutBroker) {
    ShutdownHook hook = new ShutdownHook(withoutBroker);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> hook.run(first), "shutdown"));
    return hook;
  }

  private void run(Runnable first) {
    first.run();
    requested.complete(null);
    shutdown.completeOnTimeout(withoutBroker, ABANDON_SECONDS, SECONDS).join().run();
  }

  /** Completes when the signal arrives. */
  CompletionStage<Void> requested() {
    return requested;
  }

  void onStarted(Runnable stopBroker) {
    shutdown.complete(stopBroker);
  }

  /** Reports a failed start. Returns true if a signal has ended the start, and ends the process. */
  boolean onAbandoned() {
    return requested.isDone() && shutdown.complete(withoutBroker);
  }
}
