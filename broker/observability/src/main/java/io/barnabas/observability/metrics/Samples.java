package io.barnabas.observability.metrics;

import org.HdrHistogram.Histogram;

/**
 * A distribution at one moment.
 *
 * @param count how many samples there were since the start
 * @param recent those of the last one to two minutes; not to be changed
 * @param perUnit how many recorded units make one that is reported: 1000 for microseconds as ms
 */
public record Samples(long count, Histogram recent, double perUnit) {
  public Samples plus(Samples other) {
    Histogram both = recent.copy();
    both.add(other.recent);
    return new Samples(count + other.count, both, perUnit);
  }
}
