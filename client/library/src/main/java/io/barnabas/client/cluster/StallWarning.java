package io.barnabas.client.cluster;

import io.barnabas.environment.Clock;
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

  /** Retries that are further apart belong to separate stalls. Above the default backoff. */
  private static final long MAX_GAP_NS = 2_500_000_000L;

  private final Clock clock;
  private final Consumer<String> output;
  private long lastRetryNs;
  private long dueNs;

  StallWarning(Clock clock) {
    this(clock, it -> LoggerFactory.getLogger(StallWarning.class).warn("Still trying: {}", it));
  }

  StallWarning(Clock clock, Consumer<String> output) {
    this.clock = clock;
    this.output = output;
    lastRetryNs = clock.monotonicNs() - MAX_GAP_NS;
  }

  void onRetry(Supplier<String> cause) {
    onRetry(clock.monotonicNs(), cause);
  }

  /** The time that the failed attempt took counts as part of the stall. */
  void onRetry(long attemptStartNs, Supplier<String> cause) {
    long nowNs = clock.monotonicNs();
    if (attemptStartNs - lastRetryNs >= MAX_GAP_NS) {
      dueNs = attemptStartNs + FIRST_AFTER_NS;
    }
    if (nowNs - dueNs >= 0) {
      dueNs = nowNs + REPEAT_NS;
      output.accept(cause.get());
    }
    lastRetryNs = nowNs;
  }
}
