package io.barnabas.remotelog;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;

/**
 * The cluster that may write to a bucket. Each owner is an immutable object {@code
 * owner/GENERATION}, and the highest generation is current. The object is one line of text, so that
 * an operator can recreate it.
 *
 * @param id a random id kept in the cluster's metadata, needed because a reformatted cluster may
 *     reuse its cluster id
 */
public record BucketOwner(long generation, String id, String clusterId) {
  /** How long a broker trusts an ownership check, measured from when it sent the request. */
  public static final long TRUSTED_MS = 5_000;

  private static final String FOLDER = "owner/";
  private static final String PROBE = FOLDER + "probe";
  private static final int MAX_BYTES = 1024;

  /** The current owner, or empty if no cluster has claimed the bucket. */
  public static CompletionStage<Optional<BucketOwner>> latest(ObjectStore store) {
    return highest(store, "", 0)
        .thenCompose(
            generation ->
                generation == 0
                    ? CompletableFuture.completedStage(Optional.empty())
                    : store
                        .get(keyOf(generation), MAX_BYTES)
                        .thenApply(bytes -> Optional.of(decode(generation, bytes))));
  }

  private static CompletionStage<Long> highest(ObjectStore store, String after, long soFar) {
    return store
        .list(FOLDER, after, ObjectStore.MAX_LISTED)
        .thenCompose(
            listed -> {
              long highest =
                  listed.stream()
                      .map(it -> it.key().substring(FOLDER.length()))
                      .filter(it -> it.matches("[1-9]\\d{0,17}"))
                      .mapToLong(Long::parseLong)
                      .reduce(soFar, Math::max);
              return listed.size() < ObjectStore.MAX_LISTED
                  ? CompletableFuture.completedStage(highest)
                  : highest(store, listed.getLast().key(), highest);
            });
  }

  /** Whether an earlier generation had this owner id. */
  public CompletionStage<Boolean> succeeds(ObjectStore store, String earlierId) {
    return Stages.first(
            LongStream.iterate(generation - 1, it -> it > 0, it -> it - 1).iterator(),
            it ->
                ObjectStoreException.ifLost(
                    store
                        .get(keyOf(it), MAX_BYTES)
                        .thenApply(
                            bytes -> Optional.of(decode(it, bytes).id).filter(earlierId::equals)),
                    _ -> completedStage(Optional.<String>empty())))
        .thenApply(Optional::isPresent);
  }

  public static String keyOf(long generation) {
    return FOLDER + generation;
  }

  private static BucketOwner decode(long generation, ByteBuffer bytes) {
    String[] words = StandardCharsets.UTF_8.decode(bytes).toString().strip().split(" ", 2);
    if (words.length != 2) {
      throw new ObjectStoreException(
          ObjectStoreException.Reason.CORRUPT, keyOf(generation) + " names no owner");
    }
    return new BucketOwner(generation, words[0], words[1]);
  }

  /** Fails if the store ignores conditional writes. */
  public static CompletionStage<Void> probe(ObjectStore store) {
    return store
        .putIfAbsent(PROBE, ByteBuffer.allocate(1))
        .thenCompose(
            isNew ->
                isNew
                    ? store.putIfAbsent(PROBE, ByteBuffer.allocate(1))
                    : CompletableFuture.completedStage(false))
        .thenAccept(
            isOverwritten -> {
              if (isOverwritten) {
                throw new ObjectStoreException(
                    ObjectStoreException.Reason.MISCONFIGURED,
                    "the store ignores conditional writes (If-None-Match), so two leaders could overwrite each other");
              }
            });
  }

  /** The time by the store's clock. It costs two requests. */
  public static CompletionStage<Long> storeTimeMs(ObjectStore store) {
    return store
        .put(PROBE, ByteBuffer.allocate(1))
        .thenCompose(_ -> store.list(PROBE, "", 1))
        .thenApply(
            listed ->
                listed.stream()
                    .findFirst()
                    .orElseThrow(
                        () ->
                            new ObjectStoreException(
                                ObjectStoreException.Reason.MISSING, PROBE + " is not listed"))
                    .modifiedMs());
  }

  /**
   * Claims this generation unless another cluster already has. Completes with whether this is now
   * the current owner. Safe to repeat.
   */
  public CompletionStage<Boolean> claim(ObjectStore store) {
    return probe(store)
        .thenCompose(
            _ ->
                store.putIfAbsent(
                    keyOf(generation), StandardCharsets.UTF_8.encode(id + " " + clusterId + "\n")))
        .thenCompose(_ -> latest(store))
        .thenApply(Optional.of(this)::equals);
  }
}
