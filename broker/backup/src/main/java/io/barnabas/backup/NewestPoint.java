package io.barnabas.backup;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.remotelog.catalog.ShardStore;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Finds and caches the bucket's newest restore point. Confined to the home shard. */
final class NewestPoint {
  /**
   * How long callers share one lookup. After a disk is wiped, thousands of replicas call at once.
   */
  private static final long SHARED_NS = 1_000_000_000;

  private final ShardStore store;
  private RestorePoint.@Nullable Name name;
  private @Nullable RestorePoint point;
  private CompletableFuture<Void> lookup = CompletableFuture.completedFuture(null);
  private long sharedUntilNs = Long.MIN_VALUE;

  NewestPoint(ShardStore store) {
    this.store = store;
  }

  long nextNumber() {
    return name == null ? 1 : name.number() + 1;
  }

  /**
   * Returns the name of the newest restore point, even if it is unreadable or from a previous
   * owner; null if there is none.
   */
  RestorePoint.@Nullable Name name() {
    return name;
  }

  /**
   * Returns the newest readable restore point if it is from this generation, otherwise null. A
   * previous owner's point belongs to a different log history.
   */
  @Nullable RestorePoint in(long generation) {
    return point != null && point.name().generation() == generation ? point : null;
  }

  void set(RestorePoint written) {
    name = written.name();
    point = written;
  }

  CompletionStage<Void> refresh() {
    return RestorePoints.listAfter(store, name == null ? "" : name.key())
        .thenCompose(
            news -> {
              if (news.names().isEmpty()) {
                return Stages.done();
              }
              return Stages.first(
                      news.names().reversed().iterator(),
                      it ->
                          ObjectStoreException.ifLost(
                              it.read(store).thenApply(Optional::of),
                              _ -> completedStage(Optional.<RestorePoint>empty())))
                  .thenAccept(
                      found -> {
                        found.ifPresent(this::set);
                        name = news.names().getLast();
                      });
            });
  }

  CompletionStage<Optional<SavedLog>> find(SavedLog.Key key, long generation) {
    long nowNs = store.shard().clock().monotonicNs();
    if (lookup.isDone() && nowNs >= sharedUntilNs) {
      sharedUntilNs = nowNs + SHARED_NS;
      lookup = refresh().toCompletableFuture();
    }
    return lookup.thenApply(_ -> Optional.ofNullable(in(generation)).map(it -> it.logs().get(key)));
  }
}
