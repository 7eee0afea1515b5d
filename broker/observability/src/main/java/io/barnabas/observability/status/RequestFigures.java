package io.barnabas.observability.status;

import io.barnabas.observability.metrics.Samples;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/**
 * The requests of one API.
 *
 * @param countByVersion how many there were since the broker started, by their version
 * @param recentUs how long those of the last minutes took, from the whole frame to the answer, in
 *     microseconds; not to be changed
 */
public record RequestFigures(Map<Integer, Long> countByVersion, Histogram recentUs) {
  /** How many there were since the broker started. */
  public long count() {
    return countByVersion.values().stream().mapToLong(Long::longValue).sum();
  }

  public RequestFigures plus(RequestFigures other) {
    Map<Integer, Long> counts = new TreeMap<>(countByVersion);
    other.countByVersion.forEach((version, count) -> counts.merge(version, count, Long::sum));
    Histogram times = recentUs.copy();
    times.add(other.recentUs);
    return new RequestFigures(counts, times);
  }

  /** Their times, in milliseconds. */
  public Samples times() {
    return new Samples(count(), recentUs, 1_000);
  }
}
