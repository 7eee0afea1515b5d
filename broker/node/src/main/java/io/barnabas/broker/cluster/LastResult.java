package io.barnabas.broker.cluster;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the last result of a computation, so that periodic sampling does not rescan an unchanged
 * image. Thread-safe.
 */
public final class LastResult<T> {
  private record Known<T>(List<?> inputs, T result) {}

  private volatile @Nullable Known<T> last;

  /**
   * Returns the cached result if the inputs are unchanged, and otherwise computes it.
   *
   * @param inputs everything that the result depends on; must not be modified afterwards
   */
  public T of(List<?> inputs, Supplier<T> compute) {
    Known<T> known = last;
    if (known == null || !known.inputs().equals(inputs)) {
      known = new Known<>(inputs, compute.get());
      last = known;
    }
    return known.result();
  }
}
