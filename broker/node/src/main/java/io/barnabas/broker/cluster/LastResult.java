package io.barnabas.broker.cluster;

import io.barnabas.environment.Internal;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Spares a periodic sample its walk over an image that has not changed. Any thread. */
@Internal
public final class LastResult<T> {
  private record Known<T>(List<?> inputs, T result) {}

  private volatile @Nullable Known<T> last;

  /**
   * The last result if the inputs are equal, else a new one.
   *
   * @param inputs all that the result depends on; none may change afterwards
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
