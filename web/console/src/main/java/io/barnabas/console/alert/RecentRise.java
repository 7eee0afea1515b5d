package io.barnabas.console.alert;

/**
 * Watches a counter of events, which may be over between two samples and still deserve an alert.
 */
final class RecentRise {
  /** At a sample every ten seconds, five quiet minutes end the alert. */
  static final int QUIET_SAMPLES = 30;

  private long last;
  private long beforeRise;
  private int quietSamples;

  /** Takes a sample. Returns the rise since the counter last stood still for five minutes. */
  long add(long total) {
    quietSamples = total > last ? 0 : Math.min(quietSamples + 1, QUIET_SAMPLES);
    last = total;
    if (quietSamples == QUIET_SAMPLES) {
      beforeRise = total;
    }
    return total - beforeRise;
  }
}
