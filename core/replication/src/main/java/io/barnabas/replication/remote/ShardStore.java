package io.barnabas.replication.remote;

import static io.barnabas.environment.task.Stages.recovery;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** An object store whose stages complete on one shard. */
public record ShardStore(ObjectStore store, Shard shard) implements ObjectStore {
  private static final long FIRST_RETRY_MS = 100;
  private static final long LAST_RETRY_MS = 1_600;

  @Override
  public CompletionStage<Void> put(String key, ByteBuffer content) {
    return put(key, content, FIRST_RETRY_MS);
  }

  /** A segment has many objects: under throttling it would never get through as a whole. */
  private CompletionStage<Void> put(String key, ByteBuffer content, long retryMs) {
    return here(store.put(key, content.duplicate()))
        .exceptionallyCompose(
            recovery(
                failure ->
                    retryMs > LAST_RETRY_MS
                        ? CompletableFuture.failedStage(failure)
                        : Stages.after(shard, retryMs)
                            .thenCompose(_ -> put(key, content, 4 * retryMs))));
  }

  @Override
  public CompletionStage<Boolean> putIfAbsent(String key, ByteBuffer content) {
    return here(store.putIfAbsent(key, content));
  }

  @Override
  public CompletionStage<ByteBuffer> get(String key, int maxBytes) {
    return here(store.get(key, maxBytes));
  }

  @Override
  public CompletionStage<ByteBuffer> getRange(String key, long position, int sizeBytes) {
    return getRange(key, position, sizeBytes, null);
  }

  @Override
  public CompletionStage<ByteBuffer> getRange(
      String key, long position, int sizeBytes, byte @Nullable [] into) {
    return here(store.getRange(key, position, sizeBytes, into));
  }

  @Override
  public CompletionStage<List<Entry>> list(String prefix, String after, int limit) {
    return here(store.list(prefix, after, limit));
  }

  @Override
  public CompletionStage<Void> delete(String key) {
    return here(store.delete(key));
  }

  /** The store's owner closes it. */
  @Override
  public void close() {}

  /** A shard that has ended leaves the stage incomplete, so nothing runs on another thread. */
  <T> CompletionStage<T> here(CompletionStage<T> stage) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Stages.whenDone(
        stage,
        (value, failure) ->
            shard.execute(
                () -> {
                  if (failure == null) {
                    result.complete(value);
                  } else {
                    result.completeExceptionally(failure);
                  }
                }));
    return result;
  }
}
