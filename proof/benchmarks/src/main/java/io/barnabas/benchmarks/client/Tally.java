package io.barnabas.benchmarks.client;

/** Counts records and sums their due times, so that a duplicate cannot hide a loss. */
final class Tally {
  private long count;
  private long sum;

  synchronized void add(long dueNanos) {
    count++;
    sum += dueNanos;
  }

  synchronized long count() {
    return count;
  }

  private synchronized long sum() {
    return sum;
  }

  /**
   * Returns false while records are outstanding. Throws if the received records differ from the
   * sent records.
   */
  boolean hasAllOf(Tally sent) {
    if (count() < sent.count()) {
      return false;
    }
    if (count() > sent.count() || sum() != sent.sum()) {
      throw new IllegalStateException("Records were missed or received twice");
    }
    return true;
  }
}
