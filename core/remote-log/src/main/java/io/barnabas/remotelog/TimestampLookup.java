package io.barnabas.remotelog;

import io.barnabas.log.LogException;
import io.barnabas.log.TimestampedOffset;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Finds offsets by timestamp in both tiers of a log. */
record TimestampLookup(TieredLog log) {
  CompletionStage<Optional<TimestampedOffset>> firstNotBefore(long timestampMs) {
    return atRest(
        () ->
            remoteOffsetFor(timestampMs)
                .thenCompose(
                    found ->
                        found.isPresent()
                            ? CompletableFuture.completedStage(found)
                            : log.local().offsetForTimestamp(timestampMs)));
  }

  CompletionStage<Optional<TimestampedOffset>> largest() {
    return atRest(
        () ->
            log.local()
                .offsetOfMaxTimestamp()
                .thenCompose(
                    local ->
                        new LargestTimestamp(this::remoteOffsetFor)
                            .between(
                                local.map(TimestampedOffset::timestampMs).orElse(0L),
                                log.summary().maxTimestampMs())
                            .thenApply(found -> found.or(() -> local))));
  }

  private CompletionStage<Optional<TimestampedOffset>> remoteOffsetFor(long timestampMs) {
    return log.hasRemoteOnly() && log.summary().maxTimestampMs() >= timestampMs
        ? log.reader().offsetForTimestamp(timestampMs)
        : CompletableFuture.completedStage(Optional.empty());
  }

  /**
   * Repeats the lookup if a segment was offloaded meanwhile, as neither tier may have searched it.
   */
  private <T> CompletionStage<T> atRest(Supplier<CompletionStage<T>> lookup) {
    if (log.hasUnlistedRange()) {
      return CompletableFuture.failedStage(
          new LogException.StorageFailure("Remote storage has not been read yet", null));
    }
    long before = log.local().logStartOffset();
    return lookup
        .get()
        .thenCompose(
            found ->
                log.isTiered() && before != log.local().logStartOffset()
                    ? atRest(lookup)
                    : CompletableFuture.completedStage(found));
  }
}
