package io.barnabas.backup;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Stages;
import io.barnabas.remotelog.BucketOwner;
import io.barnabas.remotelog.catalog.ShardStore;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Detects whether the cluster that owns the bucket is running. A cluster with backup regularly
 * increments its {@link OwnerSequence}, and writes restore points even without a quorum.
 *
 * @param intervalMs the owner's check interval, assuming that it has this node's settings
 */
record OwnerWatch(ShardStore store, long intervalMs, Consumer<String> out) {
  private static final long POLL_MS = 500;

  /**
   * An owner that has not written for this long counts as stopped. Measured by the store's clock,
   * because a new machine's clock may be wrong.
   */
  private static final long LONG_AGO_MS = 1_200_000;

  /** Completes with true as soon as the owner has written. */
  CompletionStage<Boolean> seesWrites() {
    long silenceMs = 2 * OwnerSequence.intervalMs(intervalMs) + 2_000;
    return Stages.gather(List.of(last(OwnerSequence.FOLDER, ""), last(RestorePoint.FOLDER, "")))
        .thenCompose(
            known ->
                BucketOwner.storeTimeMs(store)
                    .exceptionally(Stages.recovery(_ -> 0L))
                    .thenCompose(nowMs -> watchUnlessLongAgo(known, nowMs, silenceMs)));
  }

  private CompletionStage<Boolean> watchUnlessLongAgo(
      List<ObjectStore.Entry> known, long nowMs, long silenceMs) {
    if (known.stream().allMatch(it -> nowMs - it.modifiedMs() > LONG_AGO_MS)) {
      return completedStage(false);
    }
    out.accept(
        "Watching for %d s whether the bucket's owner still writes. --take-over skips this."
            .formatted(silenceMs / 1000));
    return watch(
        known.getFirst().key(),
        known.getLast().key(),
        store.shard().clock().monotonicNs() + silenceMs * 1_000_000);
  }

  private CompletionStage<Boolean> watch(String sequence, String point, long untilNs) {
    return Stages.after(store.shard(), POLL_MS)
        .thenCompose(
            _ ->
                Stages.gather(
                    List.of(
                        last(OwnerSequence.FOLDER, sequence), last(RestorePoint.FOLDER, point))))
        .thenApply(news -> news.stream().anyMatch(it -> !it.key().isEmpty()))
        .thenCompose(
            isAlive ->
                isAlive || store.shard().clock().monotonicNs() >= untilNs
                    ? completedStage(isAlive)
                    : watch(sequence, point, untilNs));
  }

  private CompletionStage<ObjectStore.Entry> last(String folder, String after) {
    ObjectStore.Entry[] last = {new ObjectStore.Entry("", 0, 0)};
    return store
        .visit(
            folder + "0",
            after,
            it -> {
              last[0] = it;
              return true;
            })
        .thenApply(_ -> last[0]);
  }
}
