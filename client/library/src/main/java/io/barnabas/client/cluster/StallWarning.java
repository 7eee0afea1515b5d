package io.barnabas.client.cluster;

import io.barnabas.environment.Clock;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Logs why a client keeps retrying. An ordinary leader change is over before the first warning. Not
 * thread-safe.
 */
final class StallWarning {
  private static final long FIRST_AFTER_NS = 3_000_000_000L;
  private static final long REPEAT_NS = 30_000_000_000L;

  private static final long MIN_GAP_MS = 2_500;

  private final Clock clock;
  private final Consumer<String> output;

  /** Retries that are further apart belong to separate stalls. Above the longest backoff. */
  private final long gapNs;

  private long lastRetryNs;
  private long dueNs;

  StallWarning(Retries retries) {
    this(retries, it -> LoggerFactory.getLogger(StallWarning.class).warn("Still trying: {}", it));
  }

  StallWarning(Retries retries, Consumer<String> output) {
    this.clock = retries.shard().clock();
    this.output = output;
    long backoffMs = Math.max(retries.backoffMs(), retries.maxBackoffMs());
    gapNs = TimeUnit.MILLISECONDS.toNanos(Math.clamp(2 * backoffMs, MIN_GAP_MS, Integer.MAX_VALUE));
    lastRetryNs = clock.monotonicNs() - gapNs;
  }

  void onRetry(Supplier<String> cause) {
    onRetry(clock.monotonicNs(), cause);
  }

  /** The time that the failed attempt took counts as part of the stall. */
  void onRetry(long attemptStartNs, Supplier<String> cause) {
    long nowNs = clock.monotonicNs();
    if (attemptStartNs - lastRetryNs >= gapNs) {
      dueNs = attemptStartNs + FIRST_AFTER_NS;
    }
    if (nowNs - dueNs >= 0) {
      dueNs = nowNs + REPEAT_NS;
      output.accept(cause.get());
    }
    lastRetryNs = nowNs;
  }
}
