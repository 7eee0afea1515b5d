package io.barnabas.console.alert;

/**
 * Tracks the recent increase of an event counter, so that a brief event between two samples still
 * raises an alert.
 */
final class RecentCounterIncrease {
  /** The alert resolves after five minutes without events, at one sample every ten seconds. */
  static final int QUIET_SAMPLES = 30;

  private long last;
  private long beforeRise;
  private int quietSamples;

  /**
   * Records a sample. Returns how much the counter has grown since its last five-minute quiet
   * period.
   */
  long add(long total) {
    quietSamples = total > last ? 0 : Math.min(quietSamples + 1, QUIET_SAMPLES);
    last = total;
    if (quietSamples == QUIET_SAMPLES) {
      beforeRise = total;
    }
    return total - beforeRise;
  }
}
