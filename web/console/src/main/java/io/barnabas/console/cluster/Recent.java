package io.barnabas.console.cluster;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what was read a moment ago, so that a hundred visitors cost as much as one. Any thread; who
 * comes while it is being read waits for that.
 */
public final class Recent<T> {
  private static final int MAX_KEPT_MS = 30_000;

  private final int keptMs;
  private final ToIntFunction<T> partitions;
  private final Supplier<Object> version;
  private final Supplier<T> source;
  private @Nullable T value;
  private long readNs;
  private long keptNs;
  private @Nullable Object readVersion;

  public Recent(int keptMs, Supplier<T> source) {
    this(keptMs, _ -> 0, () -> "", source);
  }

  /**
   * For a reading whose cost grows with the cluster: a large one is kept longer.
   *
   * @param version is cheap to get, and changes when a large reading must not be kept longer
   */
  public Recent(
      int keptMs, ToIntFunction<T> partitions, Supplier<Object> version, Supplier<T> source) {
    this.keptMs = keptMs;
    this.partitions = partitions;
    this.version = version;
    this.source = source;
  }

  /**
   * How long a reading of so many partitions is kept, so that readings cost about 1 % of a core.
   */
  public static long keptNs(int partitions) {
    return TimeUnit.MILLISECONDS.toNanos(Math.min(MAX_KEPT_MS, partitions));
  }

  public synchronized T get() {
    T known = value;
    Object currentVersion = version.get();
    long ageNs = System.nanoTime() - readNs;
    if (known != null
        && (ageNs < TimeUnit.MILLISECONDS.toNanos(keptMs)
            || (ageNs < keptNs && currentVersion.equals(readVersion)))) {
      return known;
    }
    T read = source.get();
    value = read;
    readNs = System.nanoTime();
    readVersion = currentVersion;
    keptNs = keptNs(partitions.applyAsInt(read));
    return read;
  }

  /** Something was changed, and who asks next is to see it. */
  public synchronized void forget() {
    value = null;
  }
}
