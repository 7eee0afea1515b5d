package io.barnabas.environment;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;

/**
 * The rule for acting against a broker, disk or connection sooner than Kafka would. Confined to one
 * shard.
 *
 * <ul>
 *   <li>Act only against a minority, and only if all others are known to be well: {@link
 *       #isAllowed}.
 *   <li>If the judge itself is in doubt, use the full timeout: {@link #onJudgeInDoubt}.
 *   <li>A suspect that recovers makes the next verdict slower, for minutes: {@link #onRecovery}.
 * </ul>
 *
 * <p>The controller adds the last part of the rule in {@code Elections.canSpare}: no early verdict
 * takes a partition below its minimum.
 */
public final class EarlyVerdict {
  /** A judge whose own timer is this late may have missed what it waits for. */
  public static final long LATE_JUDGE_MS = 500;

  private static final long MEMORY_NS = MINUTES.toNanos(5);

  private final Clock clock;
  private final long shortMs;
  private final long fullMs;
  private long learnedMs;
  private long learnedUntilNs;
  private long doubtUntilNs;

  /**
   * @param shortMs the timeout while nothing has gone wrong
   * @param fullMs the longest timeout, which is Kafka's if Kafka has one
   */
  public EarlyVerdict(Clock clock, long shortMs, long fullMs) {
    this.clock = clock;
    this.shortMs = Math.min(shortMs, fullMs);
    this.fullMs = fullMs;
    learnedUntilNs = clock.monotonicNs();
    doubtUntilNs = learnedUntilNs;
  }

  /** Whether the ill are a minority of all, and everybody else is well. */
  public static boolean isAllowed(long ill, long well, long all) {
    return 2 * ill < all && ill + well == all;
  }

  /** How long the suspect may be silent. */
  public long timeoutMs() {
    long nowNs = clock.monotonicNs();
    if (nowNs - doubtUntilNs < 0) {
      return fullMs;
    }
    return nowNs - learnedUntilNs < 0 ? learnedMs : shortMs;
  }

  /**
   * The suspect has responded after a silence, with or without a verdict. A silence beyond the full
   * timeout was a real failure, and teaches nothing.
   */
  public void onRecovery(long silentMs) {
    if (2 * silentMs > shortMs && silentMs < fullMs) {
      long nowNs = clock.monotonicNs();
      long earlierMs = nowNs - learnedUntilNs < 0 ? learnedMs : 0;
      learnedMs = Math.max(earlierMs, Math.min(2 * silentMs, fullMs));
      learnedUntilNs = nowNs + MEMORY_NS;
    }
  }

  /**
   * The judge is late, or many look ill at once. Those that recover last must not be taken for a
   * minority, so the doubt outlasts its cause by one full timeout.
   */
  public void onJudgeInDoubt() {
    doubtUntilNs = clock.monotonicNs() + MILLISECONDS.toNanos(fullMs);
  }

  public boolean isJudgeInDoubt() {
    return clock.monotonicNs() - doubtUntilNs < 0;
  }
}
