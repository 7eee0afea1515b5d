package io.barnabas.config.quota;

/**
 * Lets clients change the cluster in bursts, as long as they keep to their rate on average
 * (KIP-599). To be used on one shard.
 */
public final class TokenBucket {
  private final double burstSeconds;
  private double tokens = Double.NaN;
  private long filledMs;

  /**
   * @param burstSeconds how long the bucket takes to fill
   */
  public TokenBucket(double burstSeconds) {
    this.burstSeconds = burstSeconds;
  }

  /** Takes tokens if there are any; there may be too few, which the next have to wait for. */
  public boolean take(double count, double perSecond, long nowMs) {
    fill(perSecond, nowMs);
    if (tokens < 0) {
      return false;
    }
    tokens -= count;
    return true;
  }

  /** Takes tokens whether or not there are any. */
  public void takeAnyway(double count, double perSecond, long nowMs) {
    fill(perSecond, nowMs);
    tokens -= count;
  }

  /** How long it takes until there are tokens again; 0 if there are. */
  public long waitMs(double perSecond, long nowMs) {
    fill(perSecond, nowMs);
    return tokens >= 0 ? 0 : Math.round(-tokens / perSecond * 1000);
  }

  private void fill(double perSecond, long nowMs) {
    double full = burstSeconds * perSecond;
    tokens =
        Double.isNaN(tokens)
            ? full
            : Math.min(full, tokens + (nowMs - filledMs) / 1000.0 * perSecond);
    filledMs = nowMs;
  }
}
