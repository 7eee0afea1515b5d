package io.barnabas.observability.metrics;

import org.HdrHistogram.Histogram;

/**
 * A snapshot of a distribution.
 *
 * @param count the number of samples since startup
 * @param recent the samples of the last one to two minutes; must not be modified
 * @param perUnit recorded units per reported unit, such as 1000 to report microseconds as
 *     milliseconds
 */
public record Samples(long count, Histogram recent, double perUnit) {
  public Samples plus(Samples other) {
    Histogram both = recent.copy();
    both.add(other.recent);
    return new Samples(count + other.count, both, perUnit);
  }
}
