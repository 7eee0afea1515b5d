package io.barnabas.registry.proxy;

import io.barnabas.client.ClientException;
import io.barnabas.environment.Backoff;
import io.barnabas.registry.http.HttpError;
import java.time.Duration;
import java.util.function.Supplier;

/** Sleeps between attempts, with increasing backoff. Not thread-safe. */
final class RetrySleeper {
  /** How long to retry: enough to elect a new leader after a node has died. */
  static final Duration PATIENCE = Duration.ofSeconds(20);

  private static final Backoff BACKOFF = new Backoff(10, 500);

  private int count;

  /** Retries on retriable failures, for up to {@link #PATIENCE}. */
  static <T> T retry(Supplier<T> attempt) {
    RetrySleeper pauses = new RetrySleeper();
    long endNs = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      try {
        return attempt.get();
      } catch (ClientException e) {
        if (!e.isRetriable() || System.nanoTime() - endNs > 0) {
          throw e;
        }
        pauses.pause();
      }
    }
  }

  void pause() {
    try {
      Thread.sleep(BACKOFF.nominalMs(++count));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new HttpError(503, "The server is shutting down");
    }
  }

  void reset() {
    count = 0;
  }
}
