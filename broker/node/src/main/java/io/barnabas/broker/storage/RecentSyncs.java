package io.barnabas.broker.storage;

import java.util.ArrayDeque;
import java.util.Collections;

/** The last few sync times of a disk. One alone may be a hiccup, or out of date. */
final class RecentSyncs {
  static final int COUNT = 4;

  private final ArrayDeque<Long> timesMs = new ArrayDeque<>();

  void add(long syncMs) {
    timesMs.add(syncMs);
    if (timesMs.size() > COUNT) {
      timesMs.remove();
    }
  }

  /** 0 until there are enough. */
  long fastestMs() {
    return timesMs.size() < COUNT ? 0 : Collections.min(timesMs);
  }

  /** {@link Long#MAX_VALUE} until there are enough. */
  long slowestMs() {
    return timesMs.size() < COUNT ? Long.MAX_VALUE : Collections.max(timesMs);
  }
}
