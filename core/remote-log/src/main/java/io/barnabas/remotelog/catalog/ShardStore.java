package io.barnabas.remotelog.catalog;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An object store whose stages complete on one shard. */
public record ShardStore(ObjectStore store, Shard shard) implements ObjectStore {
  private static final Backoff RETRY = new Backoff(300, 1_200);
  private static final int PUT_ATTEMPTS = 4;

  /** Retries each put, or a throttled store would never accept all objects of a segment. */
  @Override
  public CompletionStage<Void> put(String key, ByteBuffer content) {
    int[] failures = {0};
    Supplier<CompletionStage<Void>> put = () -> here(store.put(key, content.duplicate()));
    return new Tasks(shard)
        .retry("bucket write", RETRY, Long.MAX_VALUE, _ -> ++failures[0] < PUT_ATTEMPTS, put);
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

  /** Lists the objects after a key, for as long as the visitor returns true. */
  public CompletionStage<Void> visit(String prefix, String after, Predicate<Entry> visitor) {
    String[] last = {after};
    return Stages.repeat(
        shard,
        () ->
            list(prefix, last[0], MAX_LISTED)
                .thenApply(
                    listed -> {
                      last[0] = listed.isEmpty() ? "" : listed.getLast().key();
                      return listed.stream().allMatch(visitor) && listed.size() == MAX_LISTED;
                    }));
  }

  @Override
  public CompletionStage<Void> delete(String key) {
    return here(store.delete(key));
  }

  /** Does nothing, because the underlying store's owner closes it. */
  @Override
  public void close() {}

  /**
   * Completes on the shard. If the shard has stopped, never completes, rather than run elsewhere.
   */
  public <T> CompletionStage<T> here(CompletionStage<T> stage) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Stages.whenDone(stage, (_, _) -> shard.execute(() -> Stages.forward(stage, result)));
    return result;
  }
}
