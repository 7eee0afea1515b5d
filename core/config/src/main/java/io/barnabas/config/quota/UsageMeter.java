package io.barnabas.config.quota;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Measures what clients use, over the last samples, and says how long they are to wait when it is
 * more than their quota. Reckons as Kafka does: a rate counts over all but one of the samples, even
 * where the client has only begun. To be used on one shard.
 */
public final class UsageMeter {
  private final int samples;
  private final long sampleMs;
  private final Deque<Sample> kept = new ArrayDeque<>();

  private static final class Sample {
    final long startMs;
    long lastMs;
    double sum;

    Sample(long startMs) {
      this.startMs = startMs;
    }
  }

  /**
   * @param samples how many are kept
   * @param sampleMs how long each is
   */
  public UsageMeter(int samples, long sampleMs) {
    this.samples = samples;
    this.sampleMs = sampleMs;
  }

  /** Adds what was used. */
  public void add(double value, long nowMs) {
    forget(nowMs);
    if (kept.isEmpty() || nowMs - kept.getLast().startMs >= sampleMs) {
      kept.add(new Sample(nowMs));
    }
    Sample current = kept.getLast();
    current.sum += value;
    current.lastMs = nowMs;
  }

  private void forget(long nowMs) {
    while (!kept.isEmpty() && nowMs - kept.getFirst().lastMs >= samples * sampleMs) {
      kept.removeFirst();
    }
  }

  /** How long nothing is to be used so that the rate comes down to the limit; 0 if it is below. */
  public long excessMs(double perSecond, long nowMs) {
    forget(nowMs);
    if (kept.isEmpty()) {
      return 0;
    }
    double sum = kept.stream().mapToDouble(sample -> sample.sum).sum();
    long windowMs = windowMs(nowMs - kept.getFirst().startMs);
    double rate = sum * 1000 / windowMs;
    return rate <= perSecond ? 0 : Math.round((rate - perSecond) / perSecond * windowMs);
  }

  private long windowMs(long elapsedMs) {
    long full = elapsedMs / sampleMs;
    return elapsedMs + Math.max(0, samples - 1 - full) * sampleMs;
  }

  /** Whether nothing that was added counts any more. */
  public boolean isIdle(long nowMs) {
    forget(nowMs);
    return kept.isEmpty();
  }
}
