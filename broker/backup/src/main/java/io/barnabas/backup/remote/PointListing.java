package io.barnabas.backup.remote;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.backup.RestorePoint;
import io.barnabas.backup.RestorePoints;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.observability.status.BackupStatus;
import io.barnabas.remotelog.catalog.ShardStore;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Lists the restore points on request. Listings are billed, so requests within a few seconds share
 * one. The state is confined to the store's shard.
 */
final class PointListing {
  private static final int MAX_POINTS = 20;
  private static final long SHARED_NS = 5_000_000_000L;

  private final ShardStore store;
  private CompletableFuture<Found> listing =
      CompletableFuture.completedFuture(new Found(List.of(), List.of()));
  private long sharedUntilNs = Long.MIN_VALUE;

  private record Found(List<RestorePoint.Name> newestFirst, List<String> gaps) {}

  PointListing(ShardStore store) {
    this.store = store;
  }

  /** If the listing fails, the result reports that failure instead of {@code troubles}. */
  CompletionStage<BackupStatus> page(Shard asker, long untilMs, List<String> troubles) {
    return Stages.ask(
        asker,
        store.shard(),
        () ->
            shared()
                .thenApply(it -> pageOf(it, untilMs, troubles))
                .exceptionally(recovery(this::unlisted)));
  }

  private CompletionStage<Found> shared() {
    long nowNs = store.shard().clock().monotonicNs();
    if (listing.isDone() && nowNs >= sharedUntilNs) {
      sharedUntilNs = nowNs + SHARED_NS;
      listing =
          RestorePoints.list(store)
              .thenCompose(all -> withGaps(all.names().reversed()))
              .toCompletableFuture();
    }
    return listing;
  }

  private CompletionStage<Found> withGaps(List<RestorePoint.Name> names) {
    return first(names, false)
        .map(it -> it.read(store).thenApply(RestorePoint::gaps))
        .orElse(CompletableFuture.completedStage(List.of()))
        .exceptionally(recovery(it -> List.of("unknown: " + it.getMessage())))
        .thenApply(gaps -> new Found(names, gaps));
  }

  private BackupStatus pageOf(Found found, long untilMs, List<String> troubles) {
    List<RestorePoint.Name> names = found.newestFirst();
    return new BackupStatus(
        new BackupStatus.Summary(
            store.shard().clock().wallMs(),
            names.size(),
            names.isEmpty() ? -1 : names.getLast().timeMs(),
            first(names, true).map(RestorePoint.Name::timeMs).orElse(-1L),
            first(names, false).map(RestorePoint.Name::timeMs).orElse(-1L)),
        names.stream()
            .filter(it -> it.timeMs() <= untilMs)
            .limit(MAX_POINTS)
            .map(it -> new BackupStatus.Point(it.timeMs(), it.isComplete()))
            .toList(),
        found.gaps(),
        troubles);
  }

  private BackupStatus unlisted(Throwable failure) {
    return new BackupStatus(
        new BackupStatus.Summary(store.shard().clock().wallMs(), -1, -1, -1, -1),
        List.of(),
        List.of(),
        List.of(String.valueOf(failure.getMessage())));
  }

  private static Optional<RestorePoint.Name> first(
      List<RestorePoint.Name> names, boolean isComplete) {
    return names.stream().filter(it -> it.isComplete() == isComplete).findFirst();
  }
}
