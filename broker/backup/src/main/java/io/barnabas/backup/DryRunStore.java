package io.barnabas.backup;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Stages;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** An object store for rehearsals that passes reads through and discards writes. */
record DryRunStore(ObjectStore store) implements ObjectStore {
  @Override
  public CompletionStage<Void> put(String key, ByteBuffer content) {
    return Stages.done();
  }

  @Override
  public CompletionStage<Boolean> putIfAbsent(String key, ByteBuffer content) {
    return completedStage(true);
  }

  @Override
  public CompletionStage<Void> delete(String key) {
    return Stages.done();
  }

  @Override
  public CompletionStage<ByteBuffer> get(String key, int maxBytes) {
    return store.get(key, maxBytes);
  }

  @Override
  public CompletionStage<ByteBuffer> getRange(String key, long position, int sizeBytes) {
    return store.getRange(key, position, sizeBytes);
  }

  @Override
  public CompletionStage<List<Entry>> list(String prefix, String after, int limit) {
    return store.list(prefix, after, limit);
  }

  @Override
  public void close() {}
}
