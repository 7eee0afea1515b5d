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

  /** False while records are outstanding; throws if others came than were sent. */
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
