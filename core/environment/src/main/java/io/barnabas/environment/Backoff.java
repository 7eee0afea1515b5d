package io.barnabas.environment;

/** The pause before a retry: it doubles from {@code firstMs} to {@code maxMs}, with 20 % jitter. */
public record Backoff(long firstMs, long maxMs) {
  public static Backoff fixed(long pauseMs) {
    return new Backoff(pauseMs, pauseMs);
  }

  /** The pause after this many consecutive failures, without jitter. */
  public long nominalMs(int failures) {
    int doublings = Math.clamp(failures - 1L, 0, Long.numberOfLeadingZeros(firstMs) - 1);
    return Math.min(maxMs, firstMs << doublings);
  }

  /** The pause after this many consecutive failures, with jitter. */
  public long pauseMs(int failures, Randomness randomness) {
    long pauseMs = Math.min(nominalMs(failures), Long.MAX_VALUE / 2);
    int spread = (int) Math.min(pauseMs / 5, Integer.MAX_VALUE / 4);
    return pauseMs + randomness.nextInt(2 * spread + 1) - spread;
  }
}
