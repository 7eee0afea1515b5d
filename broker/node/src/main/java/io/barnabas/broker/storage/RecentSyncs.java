package io.barnabas.broker.storage;

import java.util.ArrayDeque;
import java.util.Collections;

/** The last few sync times of a disk. A single sample could be an outlier or stale. */
final class RecentSyncs {
  static final int COUNT = 4;

  private final ArrayDeque<Long> timesMs = new ArrayDeque<>();

  void add(long syncMs) {
    timesMs.add(syncMs);
    if (timesMs.size() > COUNT) {
      timesMs.remove();
    }
  }

  long lastMs() {
    return timesMs.getLast();
  }

  /** Returns 0 until there are {@link #COUNT} samples. */
  long fastestMs() {
    return timesMs.size() < COUNT ? 0 : Collections.min(timesMs);
  }

  /** Returns {@link Long#MAX_VALUE} until there are {@link #COUNT} samples. */
  long slowestMs() {
    return timesMs.size() < COUNT ? Long.MAX_VALUE : Collections.max(timesMs);
  }
}
