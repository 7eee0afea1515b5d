package io.barnabas.remotelog;

import io.barnabas.log.TimestampedOffset;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;

/**
 * Finds the first remote record with the largest timestamp. The catalog's maximum timestamp is only
 * an upper bound, because its record may have been deleted. In that case a binary search finds the
 * true maximum.
 *
 * @param firstNotBefore finds the first record at or after a timestamp
 */
record LargestTimestamp(LongFunction<CompletionStage<Optional<TimestampedOffset>>> firstNotBefore) {
  /** Both bounds are inclusive, and the lower one is not negative. */
  CompletionStage<Optional<TimestampedOffset>> between(long leastMs, long mostMs) {
    return firstNotBefore
        .apply(Math.max(leastMs, mostMs))
        .thenCompose(
            top ->
                top.isPresent()
                    ? CompletableFuture.completedStage(top)
                    : firstNotBefore
                        .apply(leastMs)
                        .thenCompose(
                            any ->
                                any.isEmpty()
                                    ? CompletableFuture.completedStage(any)
                                    : improve(any.get(), mostMs)));
  }

  private CompletionStage<Optional<TimestampedOffset>> improve(
      TimestampedOffset best, long mostMs) {
    if (best.timestampMs() >= mostMs) {
      return CompletableFuture.completedStage(Optional.of(best));
    }
    long middleMs = mostMs - (mostMs - best.timestampMs()) / 2;
    return firstNotBefore
        .apply(middleMs)
        .thenCompose(
            found -> improve(found.orElse(best), found.isPresent() ? mostMs : middleMs - 1));
  }
}
