package io.barnabas.console.cluster;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what was read a moment ago, so that a hundred visitors cost as much as one. Any thread; who
 * comes while it is being read waits for that.
 */
public final class Recent<T> {
  private final long keptNs;
  private final Supplier<T> source;
  private @Nullable T value;
  private long readNs;

  public Recent(int keptMs, Supplier<T> source) {
    this.keptNs = TimeUnit.MILLISECONDS.toNanos(keptMs);
    this.source = source;
  }

  public synchronized T get() {
    T known = value;
    if (known != null && System.nanoTime() - readNs < keptNs) {
      return known;
    }
    T read = source.get();
    value = read;
    readNs = System.nanoTime();
    return read;
  }

  /** Something was changed, and who asks next is to see it. */
  public synchronized void forget() {
    value = null;
  }
}
