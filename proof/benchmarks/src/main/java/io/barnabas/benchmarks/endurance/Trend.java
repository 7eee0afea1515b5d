package io.barnabas.benchmarks.endurance;

import java.util.Arrays;

/** Decides whether a series of evenly spaced samples still climbs in its second half. */
final class Trend {
  /** The quantiles of a saw-tooth move by up to this share of its height as its phase shifts. */
  private static final double PHASE_SHARE = 0.2;

  private Trend() {}

  /**
   * Compares the troughs, the median and the peaks of the last quarter with those of the third.
   *
   * @return how much at least two of these rose, beyond what a saw-tooth explains
   */
  static double rise(double[] samples) {
    int quarter = samples.length / 4;
    if (quarter == 0) {
      throw new IllegalArgumentException("A trend needs four samples, not " + samples.length);
    }
    double[] third = quantiles(samples, samples.length - 2 * quarter, quarter);
    double[] last = quantiles(samples, samples.length - quarter, quarter);
    double[] rises = {last[0] - third[0], last[1] - third[1], last[2] - third[2]};
    Arrays.sort(rises);
    return Math.max(0, rises[1] - PHASE_SHARE * Math.min(third[2] - third[0], last[2] - last[0]));
  }

  private static double[] quantiles(double[] samples, int first, int count) {
    double[] sorted = Arrays.stream(samples, first, first + count).sorted().toArray();
    return new double[] {sorted[count / 10], sorted[count / 2], sorted[count - 1 - count / 10]};
  }
}
